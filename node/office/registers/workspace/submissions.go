package workspace

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Submitting returns the service that prepares submissions to the authority.
func (w *Workspace) Submitting() submit.Office {
	return submit.Office{Records: w.Records, Save: w.Records.Save, Adapters: w.Adapters}
}

// SubmissionOf returns the state of a dossier's submission, or nil if there is nothing to show.
func (w *Workspace) SubmissionOf(ctx context.Context, v *engine.View) (*Submission, error) {
	st, err := w.Submitting().Standing(ctx, v)
	if st == nil {
		return nil, err
	}
	out := &Submission{
		State: string(st.State), On: st.On, Sendable: st.Sendable() && w.MayStep(ctx), Code: st.Code,
		Number: st.Number, Reason: st.Reason, Adapter: st.Adapter, AtMS: st.AtMS,
	}
	for _, why := range st.Lacks {
		out.Lacks = append(out.Lacks, jsontype.Label(why))
	}
	return out, nil
}
