//go:build integration

package daemon_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/schema"
)

var updateOperations = flag.Bool("update-operations", false, "rewrite "+operationsFile)

// operationsFile is the golden table of all operations and their policies. `make write-api` rewrites it.
const operationsFile = "testdata/operations.tsv"

var (
	nodeKinds        = []string{"office", "province", "centre", "hub"}
	operationColumns = []string{
		"path", "method", "operation", "credentials", "rights", "audit", "access log", "idempotency", "sign-in steps",
		"reach", "routed on", "served on",
	}
)

// operationRow is a row of the table, by column. An empty cell is written as "-".
type operationRow map[string]string

func (row operationRow) has(column, word string) bool {
	return slices.Contains(strings.Fields(row[column]), word)
}

// startKind runs a new node of a kind, and signs its first administrator in.
func startKind(t *testing.T, kind string) (*daemon.Daemon, *browser) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), kind)
	var err error
	switch kind {
	case "office":
		_, err = daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
	case "hub":
		dir = filepath.Join(provision(t), "province")
	default:
		_, err = daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
			Province: map[string]string{"province": "04", "centre": places.Country.Code}[kind],
			Officer:  "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
			HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
		}, foundingOptions())
	}
	noError(t, err)
	d := running(t, dir)
	return d, signIn(t, d)
}

// describedOperations returns the rows that an OpenAPI document gives, by path and method.
func describedOperations(t *testing.T, document []byte) map[string]operationRow {
	t.Helper()
	var described struct {
		Paths map[string]map[string]struct {
			OperationID string
			Security    []map[string]any
			Parameters  []struct{ Name string }
			Policy      struct {
				Nodes     []string
				Rights    []string
				Audit     string
				AccessLog string   `json:"access_log"`
				Steps     []string `json:"sign_in_steps"`
				Local     bool
			} `json:"x-policy"`
		}
	}
	noError(t, json.Unmarshal(document, &described))
	rows := map[string]operationRow{}
	for path, methods := range described.Paths {
		for method, op := range methods {
			row := operationRow{
				"path": strings.TrimPrefix(path, "/api/v0/"), "method": strings.ToUpper(method),
				"operation": op.OperationID, "rights": strings.Join(op.Policy.Rights, " "), "audit": op.Policy.Audit,
				"access log": op.Policy.AccessLog, "sign-in steps": strings.Join(op.Policy.Steps, " "),
			}
			row["served on"] = strings.Join(op.Policy.Nodes, " ")
			var schemes []string
			for _, requirement := range op.Security {
				schemes = slices.AppendSeq(schemes, maps.Keys(requirement))
			}
			row["credentials"] = strings.Join(schemes, " ")
			if slices.Contains(op.Parameters, struct{ Name string }{"Idempotency-Key"}) {
				row["idempotency"] = "key"
			}
			if op.Policy.Local {
				row["reach"] = "local"
			}
			rows[path+" "+method] = row
		}
	}
	return rows
}

func TestOperationsAndTheirPoliciesAreThoseOfTheGoldenTable(t *testing.T) {
	t.Parallel()
	document, err := daemon.Spec()
	noError(t, err)
	rows := describedOperations(t, document)
	routedOn := map[string][]string{}
	for _, kind := range nodeKinds {
		_, admin := startKind(t, kind)
		served, err := json.Marshal(admin.ask("GET", "openapi.json", nil))
		noError(t, err)
		for key, row := range describedOperations(t, served) {
			if !maps.Equal(row, rows[key]) {
				t.Errorf("the %s serves %v, but the description has %v", kind, row, rows[key])
			}
			routedOn[key] = append(routedOn[key], kind)
		}
	}
	got := []string{strings.Join(operationColumns, "\t")}
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		rows[key]["routed on"] = strings.Join(routedOn[key], " ")
		for kind := range strings.FieldsSeq(rows[key]["served on"]) {
			if !rows[key].has("routed on", kind) && !rows[key].has("credentials", "setup") {
				t.Errorf("%s is declared for the %s, which has no such route; list its part in parts.go", key, kind)
			}
		}
		var cells []string
		for _, column := range operationColumns {
			cells = append(cells, cmp.Or(rows[key][column], "-"))
		}
		got = append(got, strings.Join(cells, "\t"))
	}
	if *updateOperations {
		noError(t, os.WriteFile(operationsFile, []byte(strings.Join(got, "\n")+"\n"), 0o644))
	}
	want := goldenLines(t)
	for _, line := range got {
		if !slices.Contains(want, line) {
			t.Errorf("this row is new or changed; if that is intended, run make write-api:\n%s", line)
		}
	}
	for _, line := range want {
		if !slices.Contains(got, line) {
			t.Errorf("the code no longer gives this row:\n%s", line)
		}
	}
}

func goldenLines(t *testing.T) []string {
	t.Helper()
	text, err := os.ReadFile(operationsFile)
	noError(t, err)
	return strings.Split(strings.TrimSpace(strings.ReplaceAll(string(text), "\r\n", "\n")), "\n")
}

// goldenOperations returns the table's rows for some kinds of node.
func goldenOperations(t *testing.T, kinds ...string) (rows []operationRow) {
	t.Helper()
	for _, line := range goldenLines(t)[1:] {
		row := operationRow{}
		for i, cell := range strings.Split(line, "\t") {
			row[operationColumns[i]] = cell
		}
		if slices.ContainsFunc(kinds, func(kind string) bool { return row.has("routed on", kind) }) {
			rows = append(rows, row)
		}
	}
	return rows
}

var pathParameter = regexp.MustCompile(`\{[^}]+\}`)

// probe returns the status with which an operation's guards answer a caller. The request has an unknown query
// parameter, which is refused with 422 after all guards and before the handler, so nothing is done on the node.
func probe(caller *browser, token string, row operationRow) int {
	caller.t.Helper()
	path := pathParameter.ReplaceAllString(strings.ReplaceAll(row["path"], "{c}", "petitions"), "x")
	r, err := http.NewRequest(row["method"], caller.url+path+"?unknown=1", strings.NewReader("{}"))
	noError(caller.t, err)
	r.Header.Set("Content-Type", "application/json")
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	} else if caller.cookie != nil {
		r.Header.Set("X-Vungxa-Session", caller.secret)
		r.AddCookie(caller.cookie)
	}
	response, err := http.DefaultClient.Do(r)
	noError(caller.t, err)
	noError(caller.t, response.Body.Close())
	return response.StatusCode
}

// wantRefusals tries every operation that needs a session, and expects exactly those to be refused that need more than
// the caller has. The caller is a program if she has a token.
func wantRefusals(who string, caller *browser, token string, has []schema.Right, rows []operationRow) {
	caller.t.Helper()
	for _, row := range rows {
		if !row.has("credentials", "session") {
			continue
		}
		want := http.StatusUnprocessableEntity
		for right := range strings.FieldsSeq(row["rights"]) {
			if right != "anyone" && !slices.Contains(has, schema.Right(right)) {
				want = http.StatusForbidden
			}
		}
		if token != "" && !row.has("credentials", "token") {
			want = http.StatusForbidden
		}
		if token == "" && caller.cookie == nil {
			want = http.StatusUnauthorized
		}
		if got := probe(caller, token, row); got != want {
			caller.t.Errorf("%s %s, by %s: status %d; want %d", row["method"], row["path"], who, got, want)
		}
	}
}

// wantNoWayInBySession expects an administrator's session to open neither the command line's routes nor those of the
// first start.
func wantNoWayInBySession(admin *browser, rows []operationRow) {
	admin.t.Helper()
	refusals := map[string]int{"control": http.StatusForbidden, "setup": http.StatusConflict}
	for _, row := range rows {
		want, guarded := refusals[row["credentials"]]
		if row["operation"] == "entering" || row["operation"] == "show-code" {
			continue // They tell a page that is still waiting that the machine has joined.
		}
		if got := probe(admin, "", row); guarded && got != want {
			admin.t.Errorf("%s %s, by a session: status %d; want %d", row["method"], row["path"], got, want)
		}
	}
}

func TestEveryOperationRefusesWhoeverLacksItsRights(t *testing.T) {
	t.Parallel()
	for _, kind := range nodeKinds[:3] { // A plain hub has no accounts to manage, and no route of its own.
		t.Run(kind, func(t *testing.T) {
			d, admin := startKind(t, kind)
			rows := goldenOperations(t, kind)
			stranger := &browser{t: t, url: admin.url}
			wantRefusals("a stranger", stranger, "", nil, rows)
			wantNoWayInBySession(admin, rows)
			for i, role := range d.Pack().Roles {
				if role.Province == (kind == "office") {
					continue
				}
				officer := object{"name": fmt.Sprint("Người Mẫu ", i), "roles": []string{role.ID}}
				officer["withheld"] = []string{}
				all := slices.Concat(role.Rights, schema.SeparateRights)
				wantRefusals(role.ID, admin.hires(officer), "", all, rows)

				officer["name"], officer["withheld"] = fmt.Sprint("Người Thử ", i), schema.SeparateRights
				has := role.Rights
				if kind == "office" && slices.Contains(has, schema.Read) {
					officer["sees_residents"], has = true, append(slices.Clone(has), schema.SeeResidents)
				}
				wantRefusals(role.ID+" with limits", admin.hires(officer), "", has, rows)
			}
		})
	}
}

func TestEveryOperationRefusesATokenThatIsNotForIt(t *testing.T) {
	t.Parallel()
	_, admin := startKind(t, "office")
	for name, rights := range map[string][]schema.Right{
		"read": {schema.Read}, "write": {schema.Write, schema.Read}, "figures": {schema.Figures},
	} {
		scope := object{"name": name, "rights": rights[:1], "collections": []string{"petitions"}}
		if name == "figures" {
			scope["collections"] = []string{}
		}
		token := admin.ask("POST", "office/tokens", scope)["secret"].(string)
		has := slices.Concat(rights, schema.SeparateRights)
		wantRefusals("a token to "+name, admin, token, has, goldenOperations(t, "office"))
	}
}
