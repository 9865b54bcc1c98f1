package privacy

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/privacy/erasures"
)

// EraseProvinceDocument erases the subject and files of a document that a province has sent. The caller has checked
// the administrator's password. tell informs the addressees. It comes first, so that nothing is erased untold.
func (s *Service) EraseProvinceDocument(
	ctx context.Context, by auth.Officer, id crdt.RecordID, reason string, tell func() error,
) error {
	reason, err := checkReason(reason, nil)
	if err != nil {
		return err
	}
	c, known := s.cfg.Pack().Collection("province_documents")
	if !known {
		return errNoRecord
	}
	held, err := s.cfg.Unfiltered.GetHeld(c, id)
	if err != nil {
		return err
	}
	if err := tell(); err != nil {
		return err
	}
	about := "1 hồ sơ: " + c.Label.VI + " " + record{Held: held, c: c}.text("SoVanBan")
	if err := s.cfg.Audit(ctx, audit.Act{Kind: audit.Erase, By: by.Name, About: about, Why: reason}); err != nil {
		return err
	}
	return s.cfg.Erasures.OrderAtProvince(ctx, held.Scope, erasures.Request{
		Officer: by.ID, By: by.Name, Reason: reason,
		Targets: []erasures.Target{{Collection: c.ID, Record: id, Fields: []string{"TrichYeu", "TepDinhKem"}}},
	})
}
