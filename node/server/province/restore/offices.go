package restore

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/sync/identity"
)

// maxForgotten is how many unknown offices of one commune may wait. A stolen admission key could make up any number.
const maxForgotten = 4

// forgotten is an office that has proved its membership to a server that doesn't know it.
type forgotten struct {
	Proof   []byte `json:"proof"`
	Refused bool   `json:"refused,omitempty"` // by an administrator
}

// ForgottenOffice is an office that the province had certified, and that this server doesn't know.
type ForgottenOffice struct {
	ID       string          `json:"id"`
	Commune  HandBackCommune `json:"commune"`
	Machine  string          `json:"machine" doc:"The name of its main machine."`
	Device   string          `json:"device,omitempty" doc:"Its main machine's. Rivals often have the same name."`
	JoinedMS int64           `json:"joined_ms" doc:"By its own word."`
	Rival    bool            `json:"rival" doc:"The commune has another main machine, so one of them may be lost."`
	province.Rivalry
}

// Meet lists the office that presents a proof, unless the server knows it.
func (s *Service) Meet(ctx context.Context, proof []byte) error {
	office, err := s.cfg.Desk.Recognize(proof)
	if err != nil || office == nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	id := identity.DeviceOf(office.Used.Key).String()
	if stored, err := s.cfg.Unfiltered.Local(kindForgotten, id); err != nil || stored != nil {
		return err
	}
	waiting, err := s.offices()
	waiting = slices.DeleteFunc(waiting, func(other ForgottenOffice) bool { return other.Commune.Code != office.Commune })
	if err != nil || len(waiting) >= maxForgotten {
		return err
	}
	if err := s.writeItem(ctx, kindForgotten, id, forgotten{Proof: proof}); err != nil {
		return err
	}
	defer s.wake.Notify()
	return s.notice(min(office.Used.JoinedMS, s.cfg.Now().UnixMilli()))
}

// waitingOffices returns the offices that are still unknown, and weren't refused, by ID.
func (s *Service) waitingOffices() (map[string]*invitations.Invitation, error) {
	stored, err := readItems[forgotten](s, kindForgotten)
	if err != nil {
		return nil, err
	}
	waiting := map[string]*invitations.Invitation{}
	for id, item := range stored {
		if item.Refused {
			continue
		}
		office, err := s.cfg.Desk.Recognize(item.Proof)
		if err != nil {
			return nil, err
		}
		if office != nil {
			waiting[id] = office
		}
	}
	return waiting, nil
}

// Forgotten returns the codes of the communes for which an office waits to be taken back.
func (s *Service) Forgotten() (map[string]bool, error) {
	communes := map[string]bool{}
	waiting, err := s.waitingOffices()
	for _, office := range waiting {
		communes[office.Commune] = true
	}
	return communes, err
}

func (s *Service) offices() ([]ForgottenOffice, error) {
	all := []ForgottenOffice{}
	waiting, err := s.waitingOffices()
	if err != nil || len(waiting) == 0 {
		return all, err
	}
	communes, err := s.cfg.Desk.List()
	counts := map[string]int{}
	for _, office := range waiting {
		counts[office.Commune]++
	}
	for id, office := range waiting {
		rivalry, err := s.cfg.Desk.Rivalry(office)
		if err != nil {
			return nil, err
		}
		main, err := province.MainMachineOf(office.Used)
		if err != nil {
			return nil, err
		}
		for _, c := range communes {
			if c.Code == office.Commune {
				all = append(all, ForgottenOffice{
					ID: id, Commune: HandBackCommune{c.Code, c.Name}, Machine: office.Used.Machine,
					Device: main.Device.String(), JoinedMS: office.Used.JoinedMS, Rivalry: rivalry,
					Rival: c.JoinedMS != 0 || counts[c.Code] > 1 || len(rivalry.Rivals) > 0,
				})
			}
		}
	}
	slices.SortFunc(all, func(a, b ForgottenOffice) int {
		return cmp.Or(cmp.Compare(a.Commune.Code, b.Commune.Code), cmp.Compare(a.JoinedMS, b.JoinedMS), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

// TakeBack makes a listed office a member of the province again, or refuses it. A refused one needs a new letter.
func (s *Service) TakeBack(ctx context.Context, by, id string, verdict HandBackVerdict) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	waiting, err := s.waitingOffices()
	office := waiting[id]
	if err != nil || office == nil {
		return cmp.Or[error](err, errNotListed)
	}
	if verdict.Accept {
		if err := s.cfg.RevokeRivals(ctx, by, office, verdict.RivalChoice); err != nil {
			return err
		}
	}
	event := audit.Act{Kind: audit.Restore, By: by, About: office.Commune + " (" + office.Used.Machine + ")"}
	if event.Why = "Nhận lại văn phòng mà máy chủ đã quên"; !verdict.Accept {
		event.Why = "Từ chối văn phòng mà máy chủ đã quên"
	}
	if err := s.cfg.Audit(ctx, event); err != nil {
		return err
	}
	if !verdict.Accept {
		if err := s.cfg.Desk.Dismiss(office); err != nil {
			return err
		}
		return s.writeItem(ctx, kindForgotten, id, forgotten{Refused: true})
	}
	defer s.wake.Notify() // It needs a probe.
	return s.cfg.Desk.Readmit(by, office)
}
