package checkpoints

import "github.com/vungxa/vungxa/crdt"

const SummaryEvery = summaryEvery

// Unsummarized returns how many checkpoints a scope's summary lacks. After Load, those are the ones that it applied.
func (d *Book) Unsummarized(scope crdt.Scope) int { return d.unsummarized.byScope[scope] }
