package main

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestKPICommands(t *testing.T) {
	t.Chdir(t.TempDir())
	const figure = "figures:\n  - {id: lamps, of: [petitions], label: {vi: đèn, en: lamps}, at: received, where: has(%s)}\n"
	const register = `collections:
  - {id: halls, label: {vi: a, en: a}, title: Ten, columns: [Ten], sort: {field: Ten}, privacy: {%s},
     fields: [{id: 1, name: Ten, label: {vi: a, en: a}, type: text, sortable: true}],
     sections: [{label: {vi: a, en: a}, fields: [Ten]}]}`
	const extension = `extensions:
  - {collection: letters, section: {vi: a, en: a}, %s
     fields: [{id: 10000, name: tinh_thu, label: {vi: a, en: a}, type: multiline}]}`
	for name, text := range map[string]string{
		"good.yaml":      fmt.Sprintf(figure, "NoiDung"),
		"bad.yaml":       fmt.Sprintf(figure, "Nothing"),
		"unsaid.yaml":    fmt.Sprintf(register, ""),
		"erased.yaml":    fmt.Sprintf(register, "personal: [Ten]"),
		"left.yaml":      fmt.Sprintf(register, "not_personal: [Ten]"),
		"both.yaml":      fmt.Sprintf(register, "personal: [Ten], not_personal: [Ten]"),
		"added.yaml":     fmt.Sprintf(extension, ""),
		"addedleft.yaml": fmt.Sprintf(extension, "not_personal: [tinh_thu],"),
		"password":       "con đường lên bản xa",
		"rows.csv":       "NoiDung,NgayTiepNhan\nĐèn hỏng,20/02/2025\nCầu gãy,20/03/2025\nMất nước,21/03/2025\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, step := range []struct{ line, want string }{
		{"kpi list", `(?s)dossiers.on_time +percent.*qd766 +set`},
		{"kpi validate good.yaml", `Figures added: 1\.`},
		{"kpi validate bad.yaml", `(?s)error: .*bad.yaml:2:.*no field Nothing`},
		{"kpi validate unsaid.yaml", `(?s)^Warning: an erasure leaves the text Ten of halls.*error: <nil>`},
		{"kpi validate added.yaml", `^Warning: an erasure leaves the text tinh_thu of letters`},
		{"kpi validate erased.yaml", `^No mistakes`},
		{"kpi validate left.yaml addedleft.yaml", `^No mistakes`},
		{"kpi validate left.yaml added.yaml", `^Warning: .* tinh_thu`},
		{"kpi validate both.yaml", `both.yaml:2:.*listed as personal too`},
		{"new --practice --dir box --commune 03646 --officer Thu --password-file password",
			`(?s)Founded.*practice node.*vungxa run --dir \S*box`},
		{"import --dir box --collection petitions rows.csv", `error: <nil>`},
		{"kpi eval --dir box --period 2025-03", `(?s)dossiers.on_time +doesn't apply.*petitions.received +2 +1 `},
		{"kpi explain petitions.received --dir box --period 2025-03 --records 1", `(?s)at: received.*2025-03-20.*1 more`},
	} {
		var out bytes.Buffer
		c := &console{out: &out, english: true, log: slog.New(slog.DiscardHandler)}
		parsed, err := newParser(c).Parse(strings.Fields(step.line))
		if err == nil {
			parsed.BindTo(t.Context(), (*context.Context)(nil))
			err = parsed.Run(c)
		}
		if fmt.Fprintln(&out, "error:", err); !regexp.MustCompile(step.want).Match(out.Bytes()) {
			t.Errorf("vungxa %s should say %s:\n%s", step.line, step.want, &out)
		}
	}
}
