// A cluster for each test, with the standard library alone. Needs failsim on the PATH.
package example

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// What the ready file holds.
type cluster struct {
	Directory string
	Token     string
	Nodes     []struct {
		Address string
		Port    int `json:"api_port"`
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func startCluster(t *testing.T) *cluster {
	folder := t.TempDir()
	readyFile := filepath.Join(folder, "ready.json")
	c := &cluster{Directory: filepath.Join(folder, "cluster")}
	c.failsim(t, "up", "--detach", "--ready-file", readyFile)
	t.Cleanup(func() { c.failsim(t, "down", "--purge") })
	ready, err := os.ReadFile(readyFile)
	must(t, err)
	must(t, json.Unmarshal(ready, c))
	return c
}

func (c *cluster) failsim(t *testing.T, words ...string) {
	t.Helper()
	said, err := exec.Command("failsim", append(words, "--dir", c.Directory)...).CombinedOutput()
	if err != nil {
		t.Fatalf("failsim %v: %v: %s", words, err, said)
	}
}

// Decodes the answer of the first node, and returns its HTTP status.
func (c *cluster) get(t *testing.T, path string, answer any) int {
	t.Helper()
	url := fmt.Sprintf("http://%s:%d%s", c.Nodes[0].Address, c.Nodes[0].Port, path)
	request, err := http.NewRequest("GET", url, nil)
	must(t, err)
	request.Header.Set("Authorization", "Bearer "+c.Token)
	response, err := http.DefaultClient.Do(request)
	must(t, err)
	defer response.Body.Close()
	must(t, json.NewDecoder(response.Body).Decode(answer))
	return response.StatusCode
}

func TestABusyClusterAnswersTheSecondTime(t *testing.T) {
	c := startCluster(t)
	c.failsim(t, "vm", "create", "web", "--modelled", "--owner", "node-2", "--start")
	c.failsim(t, "fault", "inject", "answer", "getVm", "error=170", "count=1")

	var vm struct {
		Owner string `json:"owner_node"`
	}
	if status := c.get(t, "/v1/vms/web", &vm); status != http.StatusServiceUnavailable {
		t.Errorf("the first answer has status %d", status)
	}
	if status := c.get(t, "/v1/vms/web", &vm); status != http.StatusOK || vm.Owner != "node-2" {
		t.Errorf("the second answer has status %d and owner %q", status, vm.Owner)
	}
}
