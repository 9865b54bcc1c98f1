//go:build integration

package daemon_test

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
)

// tokenOperation is an operation that admits tokens, as the OpenAPI document describes it.
type tokenOperation struct {
	OperationID string
	Security    []map[string]any
	Parameters  []struct{ Name, Description string }
	Samples     []struct{ Source string } `json:"x-codeSamples"`
	text        string
}

// tokenOperations returns those operations by id, and the document's schemas by name.
func tokenOperations(t *testing.T) (map[string]tokenOperation, map[string]json.RawMessage) {
	t.Helper()
	document, err := daemon.Spec()
	noError(t, err)
	var described struct {
		Paths      map[string]map[string]json.RawMessage
		Components struct{ Schemas map[string]json.RawMessage }
	}
	noError(t, json.Unmarshal(document, &described))
	operations := map[string]tokenOperation{}
	for _, methods := range described.Paths {
		for _, text := range methods {
			op := tokenOperation{text: string(text)}
			noError(t, json.Unmarshal(text, &op))
			if slices.ContainsFunc(op.Security, func(way map[string]any) bool { return way["token"] != nil }) {
				operations[op.OperationID] = op
			}
		}
	}
	return operations, described.Components.Schemas
}

func TestEveryFieldThatATokenMeetsIsDescribed(t *testing.T) {
	t.Parallel()
	operations, schemas := tokenOperations(t)
	var unread []string
	for id, op := range operations {
		unread = append(unread, op.text)
		for _, parameter := range op.Parameters {
			if parameter.Description == "" {
				t.Errorf("the parameter %s of %s needs a doc tag", parameter.Name, id)
			}
		}
	}
	reference, seen := regexp.MustCompile(`/schemas/([^"]+)`), map[string]bool{}
	for i := 0; i < len(unread); i++ {
		for _, match := range reference.FindAllStringSubmatch(unread[i], -1) {
			name := match[1]
			if seen[name] {
				continue
			}
			seen[name], unread = true, append(unread, string(schemas[name]))
			var schema struct {
				Properties map[string]struct{ Description string }
			}
			noError(t, json.Unmarshal(schemas[name], &schema))
			for field, property := range schema.Properties {
				if property.Description == "" {
					t.Errorf("the field %s of %s needs a doc tag", field, name)
				}
			}
		}
	}
}

func TestEveryExampleWorksInAShellAsItIsWritten(t *testing.T) {
	// It isn't parallel, because a child briefly inherits the locks and ports that other tests are closing.
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("the examples need curl")
	}
	_, admin := startKind(t, "office")
	scope := object{"name": "mau", "rights": []string{"read", "write", "figures"}, "collections": []string{"petitions"}}
	variables := map[string]string{
		"API":   strings.TrimSuffix(admin.url, "/"),
		"TOKEN": admin.ask("POST", "office/tokens", scope)["secret"].(string),
	}
	dir := t.TempDir()
	noError(t, os.WriteFile(filepath.Join(dir, "don.pdf"), []byte("%PDF-1.4\n"), 0o600))
	operations, _ := tokenOperations(t)
	run := func(id string) {
		shell := exec.CommandContext(t.Context(), "sh", "-c", operations[id].Samples[0].Source+" -sS --fail-with-body")
		shell.Dir, shell.Env = dir, []string{"PATH=" + os.Getenv("PATH")}
		for name, value := range variables {
			shell.Env = append(shell.Env, name+"="+value)
		}
		output, err := shell.CombinedOutput()
		if err != nil {
			t.Fatalf("the example of %s fails with %v: %s", id, err, output)
		}
		var record struct {
			ID, Version string
			Files       []struct{ Hash string }
		}
		if json.Unmarshal(output, &record) == nil && record.Version != "" { // Other answers aren't records.
			variables["ID"], variables["VERSION"] = record.ID, record.Version
			for _, file := range record.Files {
				variables["HASH"] = file.Hash
			}
		}
		delete(operations, id)
	}
	for _, id := range []string{"create", "change", "move", "attach", "file", "detach", "delete", "restore"} {
		run(id) // These build on each other.
	}
	for _, id := range slices.Sorted(maps.Keys(operations)) {
		run(id)
	}
}

func TestTheManualNamesEveryRouteThatTakesATokenOrAnIdempotencyKey(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/http-api.md")
	noError(t, err)
	for heading, column := range map[string][2]string{
		"Get a token": {"credentials", "token"}, "Repeat a request safely": {"idempotency", "key"},
	} {
		_, section, _ := strings.Cut(string(manual), "## "+heading)
		section, _, _ = strings.Cut(section, "\n## ")
		var named, want []string
		for _, match := range regexp.MustCompile("`([A-Z]+ /[^`]+)`").FindAllStringSubmatch(section, -1) {
			named = append(named, strings.Replace(match[1], "/RECORD", "/collections/{c}/records/{id}", 1))
		}
		for _, row := range goldenOperations(t, nodeKinds...) {
			if row.has(column[0], column[1]) {
				want = append(want, row["method"]+" /"+row["path"])
			}
		}
		slices.Sort(named)
		slices.Sort(want)
		if !slices.Equal(named, want) {
			t.Errorf("under %q, docs/http-api.md names\n%q\nbut the routes are\n%q", heading, named, want)
		}
	}
}
