// Migrates a VM and kills its node, with a client that NSwag generates. The argument is the cluster's ready file.
using Failsim;
using Newtonsoft.Json.Linq;
using Task = System.Threading.Tasks.Task;

JObject ready = JObject.Parse(File.ReadAllText(args[0]));
using HttpClient http = new(new HttpClientHandler { UseProxy = false });
http.DefaultRequestHeaders.Authorization = new("Bearer", (string)ready["token"]);
Client api = new(http) { BaseUrl = (string)ready["url"] };

foreach (Node node in await api.ListNodesAsync()) Console.WriteLine($"{node.Name} is {node.State.Name}");
try
{
    await api.GetVmAsync("web");
}
catch (ApiException<Refusal> refusal) when (refusal.Result.Error.Message.Contains("web"))
{
    Console.WriteLine($"{refusal.StatusCode} for an unknown VM");
}

// Each null is an omitted Request-Id header.
await Finish(await api.CreateVmAsync(null,
    new() { Name = "web", Owner = "node-1", Memory_bytes = 3L << 30, Modelled = true, Start = true }));
await ShowVm();
await Finish(await api.MigrateAsync("web", null, new() { To = "node-2", Type = MigrateRequestType.Live }));
await ShowVm();
await api.KillNodeAsync("node-2", null);
await api.WaitForAsync(null,
    new() { Condition = "vm(web).owner != node-2 and vm(web).state == Running", Timeout_ms = 60_000 });
await ShowVm();
Console.WriteLine($"node-2 is {(await api.GetNodeAsync("node-2")).State.Name}");

// The client throws an exception if it cannot read a response into the generated types.
await Task.WhenAll(api.GetStatusAsync(), api.GetQuorumAsync(), api.ListJobsAsync(), api.ListMigrationsAsync(),
    api.ListGroupsAsync(true), api.ListResourcesAsync(true), api.ListVolumesAsync(), api.ListProblemsAsync(),
    api.ListPropertiesAsync("cluster"), api.GetEventLogAsync("node-1"), api.GetIncidentsAsync(null),
    api.ListComputersAsync(true), api.GetMetricsAsync());

async Task Finish(Begun begun)
{
    Failsim.Task task = await api.GetTaskAsync(begun.Task, 60_000);
    if (task.Result?.Name != VMTaskResultName.Success)
        throw new InvalidOperationException($"Task {task.Id} did not succeed. {task.Error?.Message}");
}

async Task ShowVm()
{
    Vm vm = await api.GetVmAsync("web");
    Console.WriteLine($"{vm.Name} is {vm.State.Name} on {vm.Owner_node} with {vm.Memory_bytes} bytes");
}
