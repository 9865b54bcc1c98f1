package doctor

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/sync/identity"
)

// The states of a node.
const (
	Running = "running"
	Locked  = "locked" // it runs, but waits for a password
	Stopped = "stopped"
)

// Diagnosis is how a node is.
type Diagnosis struct {
	State    string `json:"state" enum:"running,locked,stopped"`
	Name     string `json:"name"`
	Kind     string `json:"kind" enum:"box,laptop,province,centre"`
	Device   string `json:"device"`
	Office   string `json:"office" doc:"The commune whose office this is; empty on a server."`
	Province string `json:"province" doc:"That it serves or has joined; empty: none, or not known."`
	Version  string `json:"version"`
	Page     string `json:"page,omitempty"`
	NowMS    int64  `json:"now_ms" doc:"This machine's clock."`

	DiskFree  uint64 `json:"disk_free_bytes"`
	DiskTotal uint64 `json:"disk_total_bytes" doc:"0: unknown."`

	StoreRead      bool  `json:"store_read" doc:"If false, the six fields that follow are unknown."`
	RevokedMS      int64 `json:"revoked_ms,omitempty" doc:"When the province revoked this machine."`
	Unsent         int   `json:"unsent" doc:"Saves for which the province hasn't signed."`
	OldestUnsentMS int64 `json:"oldest_unsent_ms,omitempty"`
	UnsentFiles    int   `json:"unsent_files,omitempty" doc:"Attachments that it hasn't confirmed, up to 1,000."`
	Conflicts      int   `json:"conflicts" doc:"Records in which a person has to choose."`
	BackupMS       int64 `json:"backup_ms,omitempty" doc:"The newest backup of this machine."`

	Peers  []PeerStatus  `json:"peers" nullable:"false"`
	Checks []HealthCheck `json:"checks" nullable:"false"`

	Troubles []MachineTrouble `json:"troubles,omitempty" doc:"Those that no other explains, the most urgent first."`
}

// IsServer reports whether the node is a province's or the centre's.
func (d *Diagnosis) IsServer() bool { return d.Kind == "province" || d.Kind == "centre" }

// Failed reports whether a check has failed.
func (d *Diagnosis) Failed() bool {
	return slices.ContainsFunc(d.Checks, func(c HealthCheck) bool { return c.Result == Failed })
}

func (d *Diagnosis) add(checks ...HealthCheck) { d.Checks = append(d.Checks, checks...) }

// The results of a check.
const (
	OK      = "ok"
	Note    = "note" // nothing to do, or nothing is known
	Warning = string(trouble.Warning)
	Failed  = string(trouble.Failed)
)

// HealthCheck is one finding.
type HealthCheck struct {
	ID      string     `json:"id" enum:"node,certificate,connection,unsent,members,disk,store,backup,update,loops,dns,proxy,port,tls,listen,clock,rollback,files"`
	Result  string     `json:"result" enum:"ok,note,warning,failed"`
	Code    string     `json:"code,omitempty" doc:"The trouble that it reports."`
	Finding node.Text  `json:"finding"`
	Advice  *node.Text `json:"advice,omitempty" doc:"What to do."`
	Detail  string     `json:"detail,omitempty" doc:"The underlying error, in English. Only administrators get it."`

	anonymousFinding, anonymousAdvice node.Text // for readers outside the office
}

func check(id, result, vi, en string, args ...any) HealthCheck {
	finding := word(vi, en, args...)
	return HealthCheck{ID: id, Result: result, Finding: finding.inside, anonymousFinding: finding.outside}
}

func (c HealthCheck) advise(vi, en string, args ...any) HealthCheck {
	advice := word(vi, en, args...)
	c.Advice, c.anonymousAdvice = &advice.inside, advice.outside
	return c
}

func (c HealthCheck) because(err error) HealthCheck {
	if err != nil {
		c.Detail = err.Error()
	}
	return c
}

// unreadable is the check of something whose state can't be read.
func unreadable(id string, err error) []HealthCheck {
	found := troubled(trouble.Unreadable, "Không đọc được: %s", "It can't be read: %s", node.Reason(err))
	found.ID = id
	return []HealthCheck{found}
}

func moment(t time.Time) phrase {
	t = t.In(deadline.Vietnam)
	return impersonal(node.Text{VI: t.Format("15:04 02/01/2006"), EN: t.Format("2006-01-02 15:04")})
}

func span(d time.Duration) phrase {
	switch d = d.Abs().Round(time.Minute); {
	case d >= 48*time.Hour:
		return impersonal(node.Textf("%d ngày", "%d days", int(d.Round(24*time.Hour).Hours()/24)))
	case d >= 2*time.Hour:
		return impersonal(node.Textf("%d giờ", "%d hours", int(d.Round(time.Hour).Hours())))
	}
	return impersonal(node.Textf("%d phút", "%d minutes", int(d.Minutes())))
}

// KindOf returns what kind of machine a certificate is for.
func KindOf(c identity.Claims) string {
	switch c.Role {
	case identity.RoleHub:
		return "province"
	case identity.RoleBox:
		return "box"
	}
	return "laptop"
}

func (s *Service) facts() Diagnosis {
	self := s.cfg.Self
	d := Diagnosis{
		State: s.cfg.State, Name: self.Claims.Name, Kind: KindOf(self.Claims), Device: self.Claims.Device.String(),
		Province: s.cfg.Province(), Version: s.cfg.Version, NowMS: s.cfg.Now().UnixMilli(), Peers: []PeerStatus{},
		Page: s.cfg.LockedPage,
	}
	if own := self.Config.Province; own != nil && own.Code == places.Country.Code {
		d.Kind = "centre"
	}
	if commune := self.Config.Commune; commune != nil {
		d.Office = commune.Name
	}
	if s.cfg.Live != nil {
		d.Page = s.cfg.Live.Page()
	}
	for _, network := range s.cfg.Networks() {
		d.Peers = append(d.Peers, network.Peers()...)
	}
	if stored := s.cfg.Stored; stored != nil {
		d.StoreRead, d.RevokedMS = true, stored.RevokedAtMS()
		d.Office = cmp.Or(stored.OfficeName(), d.Office)
		if made, ok := stored.LastBackup(); ok {
			d.BackupMS = made.UnixMilli()
		}
	}
	return d
}
