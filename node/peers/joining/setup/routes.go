package setup

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
)

// Routes returns the wizard's routes, apart from those of [FirstStart].
func (w *Wizard) Routes() []route.Route {
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Setup(http.MethodGet, "/setup/draft", "setup-draft",
			"What has been entered into the wizard so far."), w.loadDraft),
		route.New(route.Setup(http.MethodPut, "/setup/draft", "keep-setup-draft",
			"Keep what has been entered, in memory, so that a reload loses nothing."), w.keepDraft),
		route.New(route.Setup(http.MethodPost, "/setup/letter", "setup-letter",
			"Ask the province which commune a letter of invitation is for."), w.readLetter),
		route.New(route.Setup(http.MethodGet, "/setup/backup-places", "setup-backup-places",
			"The other disks and the drives on which this machine could make daily backups."), w.backupPlaces),
	)
}

// SetupDraft has the values of the wizard's fields, by names that the page chooses.
type SetupDraft struct {
	Values map[string]string `json:"values" maxProperties:"64"`
}

func (w *Wizard) loadDraft(context.Context, route.Caller, *struct{}) (SetupDraft, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.draft, nil
}

func (w *Wizard) keepDraft(_ context.Context, _ route.Caller, in *struct{ Body SetupDraft }) (SetupDraft, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.draft = in.Body
	return w.draft, nil
}

// SetupLetter is a letter of invitation.
type SetupLetter struct {
	Letter  string `json:"letter" maxLength:"400" doc:"The address and the code, as they are printed."`
	Commune string `json:"commune,omitempty" maxLength:"16" doc:"Its code, if the letter's file names it."`
}

// SetupAddressee is the commune that a letter is for.
type SetupAddressee struct {
	Reached  bool   `json:"reached" doc:"The province has confirmed the letter."`
	Code     string `json:"code" doc:"Empty: it isn't known, and a person has to choose."`
	Name     string `json:"name"`
	Province string `json:"province"`
}

func (w *Wizard) readLetter(ctx context.Context, _ route.Caller, in *struct{ Body SetupLetter }) (
	SetupAddressee, error,
) {
	code, err := provincejoin.CommuneOf(ctx, in.Body.Letter)
	if err != nil {
		return SetupAddressee{}, err
	}
	reached := code != ""
	if !reached {
		code = in.Body.Commune
	}
	commune, _ := places.Find(code)
	return SetupAddressee{reached, commune.Code, commune.Name, commune.Province.Name}, nil
}

type backupPlacesInput struct {
	Check string `query:"check" maxLength:"4096" doc:"A directory. The request fails if it is no place for backups."`
}

func (w *Wizard) backupPlaces(_ context.Context, _ route.Caller, in *backupPlacesInput) (
	jsontype.List[usbdrive.StickPlace], error,
) {
	if in.Check != "" {
		if err := w.cfg.CheckPlace(in.Check); err != nil {
			return nil, err
		}
	}
	return w.cfg.BackupPlaces(), nil
}
