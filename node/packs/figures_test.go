package packs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/packs"
)

func TestAMistakeInAFigureIsNamedByFileLineAndReason(t *testing.T) {
	mistakes := [][2]string{
		{`of: [dossiers], where: Kenh == "2"`, "dossiers has no field Kenh"},
		{`of: [dossiers], where: KenhThucHien == 2`, "== can't stand between a text and a number"},
		{`of: [dossiers], where: KenhThucHien == "7"`, `"7" is not in the field's code list`},
		{`of: [dossiers], where: Phi`, "gives a number, but a condition is needed"},
		{`of: [dossiers], where: "Phi >"`, "can't be read at 1:6"},
		{`of: [dossiers], where: "len(Phi)"`, "there is no function len"},
		{`of: [dossiers], where: "has()"`, "write has(field)"},
		{`of: [dossiers], where: 'matches(Email, "[")'`, "missing closing ]"},
		{`of: [dossiers], at: ChuHoSo`, "sortable date field"},
		{`of: [dossiers], at: received, until: resolved`, "keep one or the other"},
		{`of: [boats]`, `no register "boats"`},
		{`value: f11 + 1`, "no figure f11 is defined before"},
		{`value: Phi * 2`, "no figure Phi"},
		{`value: "1", target: 3`, "want high or low"},
		{`value: "1", better: high, bands: [90, 75]`, "the smaller first"},
	}
	file := "figures:\n"
	for i, m := range mistakes {
		file += fmt.Sprintf("  - {id: f%d, label: {vi: a, en: a}, %s}\n", i, m[0])
	}
	_, err := packs.Commune(fstest.MapFS{"own.yaml": {Data: []byte(file)}})
	told := strings.Split(fmt.Sprint(err), "\n")
	for i, m := range mistakes {
		if !slices.ContainsFunc(told, func(line string) bool {
			return strings.HasPrefix(line, fmt.Sprintf("own.yaml:%d: ", i+2)) && strings.Contains(line, m[1])
		}) {
			t.Errorf("%s: want %q in\n%v", m[0], m[1], err)
		}
	}
}
