package directives

import (
	"slices"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/fields"
)

// OwnerTask returns the collection and the values of the task that goes with a newly issued directive. There is one
// only for an office's own directive whose owner is one of the given officers, ignoring accents and letter case. The
// task's link to the directive supplies its text and deadline.
func (b *Book) OwnerTask(id, owner string, officers []string) (collection string, values map[string]any, ok bool) {
	isOwner := func(officer string) bool { return fold.Text(officer) == fold.Text(owner) }
	if b.SaveIn != nil || !slices.ContainsFunc(officers, isOwner) {
		return "", nil, false
	}
	return tasksCollection, fields.Values(tasks.Directive.Set(id), tasks.Assignee.Set(owner)), true
}
