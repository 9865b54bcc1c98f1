package pairs

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// excuses name an office's operations other than GET that no action uses, by the reason.
var excuses = map[string]string{
	"It changes no record. At most it adds an event to the audit log, which nothing contradicts.": `
		print-book book-folder printed-list
		preview-batch export-list look-at-file preview household person-extract word-record word-record-preview
		search word-list word-list-preview preview-directive due erasure-plan erasure-search export-table
		find-by-body preview-merger people-by-body figures-poster procedures-by-body
		recognise-words preview-report resident-search score-form inspect-stick suggest-accents suggest-delays
		read-paper read-question suggest-sorting word-try probe-way node-doctor visit preview-score-catalogue
		preview-score read-law search-law search-hamlet-forms schedule-word reads`,
	"The generated test of package reports merges disasters apart, also in opposite directions.": `file-disaster`,
	"Only a province's server has it, where Raft puts all writes into one order.": `
		send-province-document withdraw-province-document erase-province-document answer-recovery
		set-submissions request-report close-report remind-report switch-report-sum word-send`,
	"It concerns one machine's own drafts, sessions, keys, disks, program or connections.": `
		cut-line keep-form drop-form dismiss change-connection accept-lost-files search-lost-files set-allowance
		close-rollback read-notices back-up add-daily-backup run-daily-backups stop-daily-backup open-firewall make-token
		revoke-token update-now protect confirm-office-sheet machine-recovery-code recover sign-out sign-in
		session-activity verify-second-factor begin-second-factor finish-second-factor unlock count-on set-clock`,
	"It founds or joins an office, which one machine does, or it is the sync itself.": `
		choose-complaints-machine
		uninvite-machine invite-machine add-machine invite-by-stick agree-words stop-joining join-province enter-province
		join-by-stick refound-office found keep-setup-draft enter-office show-code enter-by-stick join-words setup-letter
		setup-password-check found-province safe-document swap-stick refound-by-sheet unlock-to-refound`,
	"It is the officers' page's way to the choices that settle offers.": `settle-name-collision settle-officer-review`,
	"It is the command line's way to what import-file does.":            `import`,
	"It adds a message of its own, or notes that something was read.":   `ask-help read-help see-rules tell-trouble`,
	"Not paired: it changes which machines and passwords are trusted, which these unprotected machines share.": `
		block-machine mark-machine set-password officer-code sign-in-slips renew-recovery-sheet`,
	"Not paired: an erasure is meant to win over whatever was saved apart, without a question.": `
		erase request-erasure dismiss-erasure-request erase-hamlet-forms request-form-erasure`,
	"Not paired: it needs a wrong clock. Package redating tests it on machines that are apart.": `
		decide-dates`,
	"Not paired: it needs a year that is over. Package books tests it on machines that are apart.": `
		decide-book close-books`,
	"Not paired: taking a mark back is meant to win without a question. Package attendance tests that.": `
		set-machine-use`,
	"Not paired: package portal tests equal and different lists on machines that are apart.": `
		import-portal-list change-portal-system`,
	"Not paired: package law tests the same and different texts on machines that are apart.": `
		save-law withdraw-law`,
	"Not paired: it needs a province that serves phones. Package hamletforms tests slips on machines that are apart.": `
		create-hamlet-slip change-hamlet-slip withdraw-hamlet-slip`,
	"Not paired: it needs a province that is connected to the national portal.": `prepare-submissions`,
}

// settling names the operations that answer questions. A small share of the trials may not come to use them.
var settling = []string{"settle", "numbering-renumber"}

// routeUse notes which writing operations have accepted a request of an action.
type routeUse struct {
	mux  http.ServeMux
	used map[string]bool // has every operation
}

func newRouteUse(t testing.TB, spec []byte) *routeUse {
	var document struct {
		Paths map[string]map[string]struct {
			OperationID string
			Policy      struct{ Nodes []string } `json:"x-policy"`
		}
	}
	testkit.Check(t, json.Unmarshal(spec, &document))
	r := &routeUse{used: map[string]bool{}}
	for path, methods := range document.Paths {
		delete(methods, "get")
		for method, op := range methods {
			if len(op.Policy.Nodes) > 0 && !slices.Contains(op.Policy.Nodes, "office") {
				continue // Raft puts all of a server's writes into one order.
			}
			r.used[op.OperationID] = slices.Contains(settling, op.OperationID)
			r.mux.HandleFunc(strings.ToUpper(method)+" "+path, func(http.ResponseWriter, *http.Request) {
				r.used[op.OperationID] = true
			})
		}
	}
	return r
}

func (r *routeUse) note(method, path string) {
	r.mux.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(method, "/api/v0/"+path, nil))
}

// problems returns the operations that are neither used nor excused, and the excuses that are out of date.
func (r *routeUse) problems(excuses map[string]string) (all []string) {
	var excused []string
	for _, operations := range excuses {
		excused = append(excused, strings.Fields(operations)...)
	}
	for _, id := range excused {
		if used, exists := r.used[id]; used || !exists {
			all = append(all, id+" needs no excuse")
		}
	}
	for id, used := range r.used {
		if !used && !slices.Contains(excused, id) {
			all = append(all, id+" needs an action in package pairs, or an excuse in its routes.go")
		}
	}
	return sorted(all)
}
