package imports

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Allow returns the function for EngineSink.Allow. It stops an officer's import from changing a record that she may not
// see, or from bypassing the rules that apply when the record is saved on its page.
func (j Job) Allow(officer *schema.Viewer) func(stored, after map[string]any) error {
	c, ruled := j.Collection, j.ruledFields()
	return func(stored, after map[string]any) error {
		if !officer.Sees(c, stored) {
			return node.Errorf(node.Forbidden, "bạn không có quyền sửa hồ sơ mang mã này", "you may not change the record with this number")
		}
		if c.IsSecret(stored) != c.IsSecret(after) {
			return refuse("dòng này thay đổi người được xem hồ sơ; hãy sửa trên trang của hồ sơ", "the row changes who may see the record; do that on its page")
		}
		for _, name := range ruled {
			if f, ok := c.Field(name); ok && stored[name] != after[name] {
				return refuse("“%[1]s” của hồ sơ đã có chỉ sửa được trên trang của hồ sơ; hãy để như cũ hoặc bỏ cột này",
					"“%[2]s” of an existing record is changed on its page only; leave it as it was, or leave the column out", f.Label.VI, f.Label.EN)
			}
		}
		if putsOffFirstDue(c, stored, after) {
			return refuse("tệp không lùi được ngày hẹn lần đầu; hãy để như cũ, và nhờ lãnh đạo sửa trên trang của hồ sơ",
				"a file can't put off the first due date; leave it as it was, and ask a leader to correct it on its page")
		}
		if backdatesWait(c, stored, after) {
			return refuse("tệp không xóa hay ghi sớm hơn được các ngày chờ giấy tờ; hãy sửa trên trang của hồ sơ",
				"a file can't empty the dates of a wait for papers, or make them earlier; correct them on its page")
		}
		if passesOnDelay(c, officer, stored, after) {
			return refuse("việc này bạn đã làm xong trễ, nên người khác mới sửa được người giữ; hãy để như cũ",
				"you finished this work late, so only somebody else can correct its holder; leave it as it was")
		}
		if c.ConsecutiveNumber(stored) != "" && c.ConsecutiveNumber(stored) != c.ConsecutiveNumber(after) {
			return refuse("số của văn bản đã có thì không sửa bằng tệp được", "a file can't change a document's number")
		}
		return c.RefuseFrozen(stored, after, nil)
	}
}

// putsOffFirstDue reports whether a row's own column for the first deadline gives a stored record more time. No other
// system has that column, so somebody has typed the date.
func putsOffFirstDue(c *schema.Collection, stored, after map[string]any) bool {
	first := c.FirstDueField()
	if c.KPI == nil || stored[first] == after[first] {
		return false
	}
	was := cmp.Or(c.Moment(first, stored), c.Moment(c.KPI.Due, stored))
	next := cmp.Or(c.Moment(first, after), c.Moment(c.KPI.Due, after))
	return was != nil && (next == nil || *next > *was)
}

// backdatesWait reports whether a row empties a date of a wait for papers, or makes it earlier. Time from before the
// wait could then be added to the term, or the same time twice. A file may lack the seconds.
func backdatesWait(c *schema.Collection, stored, after map[string]any) bool {
	return c.KPI != nil && slices.ContainsFunc([]string{c.KPI.Waits, c.KPI.Complete}, func(name string) bool {
		was, next := c.Moment(name, stored), c.Moment(name, after)
		return was != nil && (next == nil || *next+time.Minute.Milliseconds() <= *was)
	})
}

// passesOnDelay reports whether a row names somebody else for work that the importing officer has finished late.
func passesOnDelay(c *schema.Collection, officer *schema.Viewer, stored, after map[string]any) bool {
	if officer == nil || stored[c.AssignedField] == after[c.AssignedField] || !facts.Stored(c, stored).Late {
		return false
	}
	isHer := func(name string) bool {
		return slices.ContainsFunc(officer.Names, func(own string) bool { return fold.Text(own) == fold.Text(name) })
	}
	next, _ := after[c.AssignedField].(string)
	return isHer(facts.Holder(c, stored)) && !isHer(next)
}

// NameAuthor makes an officer the author of the records that some rows add to a restricted register, unless a row names
// another. Otherwise she couldn't see what she has imported. It serves in EngineSink.Complete.
func (j Job) NameAuthor(officer string, rows []engine.Row) {
	c, author := j.Collection, j.Collection.Working().By
	if c.Secret == nil || !c.Secret.Always || author == "" || officer == "" {
		return
	}
	for i := range rows {
		defaults := map[string]any{author: officer}
		maps.Copy(defaults, rows[i].Defaults)
		rows[i].Defaults = defaults
	}
}

// ruledFields returns the fields that are fixed, need an approval, or have side effects when they change.
func (j Job) ruledFields() []string {
	c, work := j.Collection, j.Collection.Working()
	names := []string{work.First}
	for _, f := range c.Fields {
		if f.Link != nil {
			names = append(names, f.Name)
		}
	}
	if c.KPI != nil && work.First != "" {
		names = append(names, c.KPI.Due)
	}
	if c.KPI != nil && len(work.Approval) > 0 {
		names = append(names, work.By, c.StatusField, c.KPI.Resolved)
	}
	if c.Frozen != nil {
		names = append(names, work.By, c.StatusField, c.CodeField)
	}
	if c.Secret != nil {
		names = append(names, c.Secret.About)
	}
	if j.isCodeList() {
		names = append(names, c.TitleField)
	}
	return names
}

// isCodeList reports whether other records refer to these by their titles, as to hamlets.
func (j Job) isCodeList() bool {
	for _, l := range j.CodeLists {
		if l.Records == j.Collection.ID {
			return true
		}
	}
	return false
}
