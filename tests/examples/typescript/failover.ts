// Migrates a VM and kills its node, with types that openapi-typescript generates. The argument is the cluster's ready file.
import { readFileSync } from "node:fs";
import createClient from "openapi-fetch";
import type { components, paths } from "./failsim.js";

type Schemas = components["schemas"];

const ready: { url: string; token: string } = JSON.parse(readFileSync(process.argv[2], "utf8"));
const api = createClient<paths>({ baseUrl: ready.url, headers: { Authorization: `Bearer ${ready.token}` } });
const web = { params: { path: { vm: "web" } } };
const node2 = { params: { path: { node: "node-2" } } };

function dataOf<Data>(response: { data?: Data; error?: Schemas["Refusal"] }): Data {
  if (response.data === undefined) throw new Error(response.error?.error.message);
  return response.data;
}

async function finish(begun: Schemas["Begun"]): Promise<void> {
  const task = dataOf(await api.GET("/v1/tasks/{task}", { params: { path: begun, query: { wait_ms: 60_000 } } }));
  if (task.result?.name !== "Success") throw new Error(`Task ${task.id} did not succeed. ${task.error?.message}`);
}

async function showVm(): Promise<void> {
  const vm = dataOf(await api.GET("/v1/vms/{vm}", web));
  // @ts-expect-error The compiler knows the names of the states.
  if (vm.state.name === "Runing") return;
  console.log(`${vm.name} is ${vm.state.name} on ${vm.owner_node} with ${vm.memory_bytes} bytes`);
}

for (const node of dataOf(await api.GET("/v1/nodes"))) console.log(`${node.name} is ${node.state.name}`);
const unknown = await api.GET("/v1/vms/{vm}", web);
if (unknown.error?.error.message.includes("web")) console.log(`${unknown.response.status} for an unknown VM`);

const settings = { name: "web", owner: "node-1", memory_bytes: 3 * 2 ** 30, modelled: true, start: true };
await finish(dataOf(await api.POST("/v1/vms", { body: settings })));
await showVm();
await finish(dataOf(await api.POST("/v1/vms/{vm}/migrate", { ...web, body: { to: "node-2", type: "live" } })));
await showVm();
dataOf(await api.POST("/v1/nodes/{node}/kill", node2));
const condition = "vm(web).owner != node-2 and vm(web).state == Running";
dataOf(await api.POST("/v1/wait", { body: { condition, timeout_ms: 60_000 } }));
await showVm();
console.log(`node-2 is ${dataOf(await api.GET("/v1/nodes/{node}", node2)).state.name}`);
