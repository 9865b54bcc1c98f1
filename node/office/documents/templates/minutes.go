package templates

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/fields"
)

var (
	bullet             = lazyregexp.New(`^(\d{1,2}[.)]|[-–•+])\s+`)
	conclusionsHeading = lazyregexp.New(`^([ivx\d]+[.)] )?ket luan:?$`)
)

// addProceedings adds a meeting's minutes without its recorded conclusions, which a template lists by themselves.
func (c *catalogue) addProceedings() {
	i := slices.IndexFunc(c.groups, func(g *group) bool { return g.prefix == "KetLuanHop" })
	if c.register.ID != "meetings" || i < 0 {
		return
	}
	conclusions, label := c.groups[i], text("Biên bản, trừ các kết luận đã ghi", "Minutes without the conclusions")
	e := c.group("", c.register.Label, nil).add("DienBien", label, func(p *page, _ item) any {
		var recorded []string
		for _, conclusion := range conclusions.items(p) {
			if line, ok := fields.Text("NoiDung").Lookup(conclusion.values); ok {
				recorded = append(recorded, line)
			}
		}
		return withoutConclusions(fields.Text("BienBan").Get(p.subject.Values), recorded)
	})
	e.fromRecord = true
	e.field, _ = c.register.Field("BienBan")
}

// withoutConclusions also drops their heading, unless a conclusion that isn't recorded still stands under it.
func withoutConclusions(minutes string, recorded []string) string {
	var lines []string
	for line := range strings.Lines(minutes) {
		if line = strings.TrimSpace(line); line != "" && !slices.Contains(recorded, bullet.ReplaceAllString(line, "")) {
			lines = append(lines, line)
		}
	}
	if last := len(lines) - 1; last >= 0 && conclusionsHeading.MatchString(fold.Text(lines[last])) {
		lines = lines[:last]
	}
	return strings.Join(lines, "\n")
}
