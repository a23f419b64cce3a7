// Each test gets a new cluster. This file needs only the standard library, and failsim on the PATH.
// With FAILSIM_ON=virtual, the clusters run in virtual time.
package example

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// A cluster has the fields of the ready file. URL is the control endpoint, which outlives every node.
type cluster struct {
	Directory string
	Token     string
	URL       string
}

// A rejection is a response with an error status.
type rejection struct {
	status int
	body   []byte
}

func (r rejection) Error() string { return fmt.Sprintf("HTTP status %d: %s", r.status, r.body) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// startCluster passes the options to `failsim up`. If the test fails, its log gets the account of the incident.
func startCluster(t *testing.T, options ...string) *cluster {
	t.Helper()
	folder := t.TempDir()
	readyFile := filepath.Join(folder, "ready.json")
	c := &cluster{Directory: filepath.Join(folder, "cluster")}
	up := []string{"up", "--detach", "--ready-file", readyFile, "--exit-with", strconv.Itoa(os.Getpid())}
	if backend := os.Getenv("FAILSIM_ON"); backend != "" {
		up = append(up, "--on", backend)
	}
	c.failsim(t, append(up, options...)...)
	t.Cleanup(func() {
		defer c.failsim(t, "down", "--purge")
		if t.Failed() {
			t.Log(c.failsim(t, "explain", "incident"))
		}
	})
	ready, err := os.ReadFile(readyFile)
	must(t, err)
	must(t, json.Unmarshal(ready, c))
	return c
}

// failsim runs a command on this cluster, and returns what it prints.
func (c *cluster) failsim(t *testing.T, words ...string) string {
	t.Helper()
	printed, err := exec.Command("failsim", append([]string{"--dir", c.Directory}, words...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("failsim %v: %v: %s", words, err, printed)
	}
	return string(printed)
}

// ask sends a request to the control endpoint, and decodes the response into answer. Body and answer may be nil.
func (c *cluster) ask(method, path string, body, answer any) error {
	var encoded bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&encoded).Encode(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, c.URL+path, &encoded)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+c.Token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode >= http.StatusBadRequest {
		return rejection{response.StatusCode, content}
	}
	return json.Unmarshal(content, &answer)
}

// get decodes a successful response into answer, and returns the HTTP status.
func (c *cluster) get(t *testing.T, path string, answer any) int {
	t.Helper()
	var rejected rejection
	err := c.ask("GET", path, nil, answer)
	if errors.As(err, &rejected) {
		return rejected.status
	}
	must(t, err)
	return http.StatusOK
}

// wait fails the test unless the condition is met within the timeout, in the cluster's time.
func (c *cluster) wait(t *testing.T, condition string, timeout time.Duration) {
	t.Helper()
	must(t, c.ask("POST", "/v1/wait", map[string]any{"condition": condition, "timeout_ms": timeout.Milliseconds()}, nil))
}

// withFault injects a fault, calls during, and heals the fault even if the test fails.
func (c *cluster) withFault(t *testing.T, line string, during func()) {
	t.Helper()
	if !strings.Contains(line, " for=") {
		line += " for=24h" // The default of one minute could end too early.
	}
	var fault struct{ ID uint64 }
	must(t, c.ask("POST", "/v1/faults", map[string]any{"order": line}, &fault))
	defer func() {
		var rejected rejection
		err := c.ask("DELETE", fmt.Sprintf("/v1/faults/%d", fault.ID), nil, nil)
		if hasEnded := errors.As(err, &rejected) && rejected.status == http.StatusNotFound; !hasEnded {
			must(t, err)
		}
	}()
	during()
}

type virtualMachine struct {
	Owner string `json:"owner_node"`
}

func TestAVMOutlivesItsNode(t *testing.T) {
	c := startCluster(t)
	c.failsim(t, "vm", "create", "web", "--modelled", "--owner", "node-1", "--start")

	c.withFault(t, "kill node-1", func() {
		c.wait(t, "vm(web).owner != node-1 and vm(web).state == Running", time.Minute)
		var vm virtualMachine
		must(t, c.ask("GET", "/v1/vms/web", nil, &vm))
		if vm.Owner != "node-2" && vm.Owner != "node-3" {
			t.Errorf("the owner is %q", vm.Owner)
		}
	})
	c.wait(t, "node(node-1).state == Up", time.Minute)
}

func TestABusyClusterAnswersTheSecondTime(t *testing.T) {
	c := startCluster(t)
	c.failsim(t, "vm", "create", "web", "--modelled", "--owner", "node-2", "--start")

	c.withFault(t, "answer getVm error=170 count=1", func() {
		var vm virtualMachine
		if status := c.get(t, "/v1/vms/web", &vm); status != http.StatusServiceUnavailable {
			t.Errorf("the first answer has status %d", status)
		}
		if status := c.get(t, "/v1/vms/web", &vm); status != http.StatusOK || vm.Owner != "node-2" {
			t.Errorf("the second answer has status %d and owner %q", status, vm.Owner)
		}
	})
}
