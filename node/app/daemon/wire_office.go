package daemon

import (
	"cmp"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/documents/dispatch"
	"github.com/vungxa/vungxa/node/office/documents/numbering"
	"github.com/vungxa/vungxa/node/office/documents/pdftext"
	"github.com/vungxa/vungxa/node/office/documents/signatures"
	"github.com/vungxa/vungxa/node/office/documents/templates"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/law"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/books"
	"github.com/vungxa/vungxa/node/office/registers/drafts"
	"github.com/vungxa/vungxa/node/office/registers/redating"
	"github.com/vungxa/vungxa/node/office/registers/schedule"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file wires an office's daily work, and the province's side of it.

func (d *Daemon) newPrinter(fees *cash.Service) *exports.Printer {
	printer := &exports.Printer{Pack: d.Pack, Cash: fees}
	if d.self.Claims.Role == identity.RoleHub {
		printer.CommuneOf = (&workspace.Workspace{Pack: d.Pack}).CommuneOf
	} else {
		printer.Roll = d.roll
	}
	return printer
}

func (d *Daemon) newBooks(fees *cash.Service) *books.Service {
	return &books.Service{
		Env: d.env(), Doubted: d.opts.clock.Doubted, Letterhead: d.letterhead, Notify: d.noticeBoard().Post,
		Colleagues: d.attendance.Colleagues, Cash: fees,
	}
}

func (d *Daemon) newDrafts() *drafts.Service {
	return &drafts.Service{Env: d.env(), Encrypts: d.vault.Active}
}

func (d *Daemon) newReading() *pdftext.Service {
	return &pdftext.Service{Env: d.env(), Store: d.store, HasFile: d.attachments.Has}
}

// newNumbering gives incoming and outgoing documents their numbers of the year.
func (d *Daemon) newNumbering() *numbering.Service {
	return numbering.New(numbering.Config{
		Env: d.env(), Device: d.self.Claims.Device.String(), Machines: d.officeMachines,
	})
}

func (d *Daemon) officeMachines() (all []numbering.NumberingMachine) {
	for _, c := range d.self.Directory.All() {
		if c.Role != identity.RoleHub && !d.isLost(c) {
			all = append(all, numbering.NumberingMachine{Device: c.Device.String(), Name: d.displayName(c)})
		}
	}
	return all
}

func (d *Daemon) newDispatch() *dispatch.Service {
	s := &dispatch.Service{Env: d.env(), InProvince: func() bool { return d.provinceName() != "" }}
	if province := d.self.Config.Province; province != nil {
		s.Province = &dispatch.Province{
			Code: province.Code, Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn, PutFile: d.attachments.Put,
			ApplyErasures: d.erasures().Apply,
			Erase:         d.privacy().EraseProvinceDocument,
		}
	}
	return s
}

func (d *Daemon) newMergers() *mergers.Service {
	cfg := mergers.Config{Env: d.env()}
	if d.self.Config.Province != nil {
		cfg.Province = &mergers.Province{Communes: d.communes(), SaveIn: d.SaveIn}
	}
	service := mergers.New(cfg)
	if cfg.Province != nil {
		d.handback.AddSource(mergers.PeriodCollection, service)
	}
	return service
}

func (d *Daemon) redating() *redating.Service {
	return redating.New(redating.Config{Env: d.env(), Device: d.self.Claims.Device, DeviceName: d.DeviceName})
}

func (d *Daemon) newSignatures() *signatures.Service {
	config := signatures.Config{Env: d.env()}
	if d.self.Config.Province != nil {
		config.Communes = d.communes()
		config.SaveIn = d.SaveIn
	}
	return signatures.New(config)
}

func (d *Daemon) newLaw() *law.Service {
	var province *law.Province
	if d.self.Config.Province != nil {
		province = &law.Province{Communes: d.communes(), SaveIn: d.SaveIn}
	}
	return law.New(d.env(), d.attachments, province)
}

func (d *Daemon) newTemplates() *templates.Service {
	s := &templates.Service{Env: d.env(), Office: d.letterhead, Unsaved: d.unsignedAnswers}
	if d.self.Config.Province != nil {
		s.Province = &templates.Province{
			Communes: d.communes(), Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn, Letterhead: d.communeLetterhead,
		}
	}
	return s
}

// letterhead returns an office's names from its settings. A province holds the settings of all its communes and has
// none of its own, so only its place is known.
func (d *Daemon) letterhead() (map[string]string, error) {
	info := d.Info()
	if info.Commune == nil {
		code, _, _ := strings.Cut(cmp.Or(d.self.Config.Province, &datadir.Commune{}).Code, "/")
		listed, _, _ := places.Members(code) // The Party's and the Front's servers aren't named after the place alone.
		place := strings.TrimPrefix(strings.TrimPrefix(cmp.Or(listed.Name, info.Province), "Tỉnh "), "Thành phố ")
		return map[string]string{"place": place}, nil
	}
	return (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, Commune: info.Commune.Name}).Office()
}

func (d *Daemon) communeLetterhead(scope crdt.Scope) (map[string]string, error) {
	name := overview.OfficeName(d.Pack(), strings.TrimPrefix(string(scope), "c/"))
	return (&reception.Desk{Pack: d.Pack, Commune: name}).OfficeIn(d.engine, scope)
}

func (d *Daemon) newScores() *scores.Office {
	return &scores.Office{
		Env: d.env(), Letterhead: d.letterhead, Officers: d.scoredOfficers, Colleagues: d.attendance.Colleagues,
		LogRead: api.LogRestricted,
	}
}

func (d *Daemon) newSchedule() *schedule.Service {
	return &schedule.Service{Env: d.env(), Letterhead: d.letterhead}
}

func (d *Daemon) newScoreCounts() *scores.Province {
	return &scores.Province{Env: d.env(), Communes: d.communes(), SaveIn: d.SaveIn}
}

func (d *Daemon) scoredOfficers() (all []scores.Officer, err error) {
	listed, err := d.signIn.Office.List()
	for _, o := range listed {
		all = append(all, scores.Officer{ID: o.ID, Name: o.Name, Post: o.Post, Roles: o.Roles, Left: o.Left})
	}
	return all, err
}
