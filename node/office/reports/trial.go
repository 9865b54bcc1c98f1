package reports

import (
	"github.com/vungxa/vungxa/node/feature/downlink"
)

// ReportTrialTotal is the total of two made-up answers, which shows a form's sender what will be added up.
type ReportTrialTotal struct {
	Blocks       []ReportBlock       `json:"blocks" nullable:"false"`
	Answers      map[string][]string `json:"answers" doc:"By cell outside lists: the numbers of the two answers."`
	WithoutTotal []ReportWithheld    `json:"without_total,omitempty"`
}

func (d *Desk) trialTotal(t *tying) (*ReportTrialTotal, error) {
	key := downlink.Digest(t.template) + t.form.Marks().Encode()
	return cached(&d.kept, "trial total", key, func() (*ReportTrialTotal, error) {
		book, answers, err := t.form.Trial(d.now(), d.Centre)
		if err != nil {
			return nil, err
		}
		page := newPage(Report{}, book, nil)
		trial := &ReportTrialTotal{page.Blocks, map[string][]string{}, page.WithoutTotal}
		for r, numbers := range answers {
			trial.Answers[r.String()] = numbers
		}
		return trial, nil
	})
}
