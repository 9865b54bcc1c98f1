package reports_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/privacy"
)

func TestAMergedListKeepsItsRowsAndTotalWhenItsNamesAreErased(t *testing.T) {
	w := newApart(t)
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	w.meet()
	w.play("a B3=Lò Thị Mẫu|D3=4, b B3=Vi Văn Bên|D3=9, meet")
	w.shows(w.page(w.b), "D4=13")
	env := part.Env{Unfiltered: w.a.node.Engine, Pack: w.a.Pack, Now: w.nodes.Now}
	env.Audit = (&audit.Log{Engine: w.a.node.Engine}).Note
	stored := w.a.node.All("own_form_answers")
	duties := privacy.New(privacy.Config{
		Env: env, Erasures: w.eraser(w.a), OfficeScope: stored[0].Scope,
		Notify: func(context.Context, notices.Notice) error { return nil },
	})
	var refs []string
	for _, answer := range stored {
		refs = append(refs, "own_form_answers/"+answer.ID.String()+"/B3/0-3")
	}
	must(duties.Order(t.Context(), auth.Officer{ID: "minh"}, refs, must(duties.Plan(t.Context(), refs)).Mark, "theo đơn"))
	w.follow()
	for _, p := range []peer{w.a, w.b} {
		page := w.page(p)
		w.shows(page, "D4=13")
		draft, _, err := p.node.Draft(":reports", w.id)
		check(err)
		held := fmt.Sprint(p.ownHistory(), string(draft), inWorkbook(page, "B3"), inWorkbook(page, "B4"))
		if strings.Contains(held, "Thị Mẫu") || strings.Contains(held, "Văn Bên") {
			t.Errorf("a machine still has a name: %s", draft)
		}
	}
}
