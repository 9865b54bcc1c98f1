package allowance

import (
	"errors"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// maxCounted bounds the work of counting files, in each direction.
const maxCounted = 1000

// AllowanceBacklog is what has yet to travel between this machine and the province.
type AllowanceBacklog struct {
	Uploads     int   `json:"uploads" doc:"Attachments that the province hasn't confirmed, up to 1,000."`
	UploadBytes int64 `json:"upload_bytes" doc:"Their whole size."`
	Downloads   int   `json:"downloads" doc:"Attachments that the province has and this machine lacks, up to 1,000."`
	Update      bool  `json:"update" doc:"An update has yet to be fetched."`
}

func (s *Service) backlog() (b AllowanceBacklog, err error) {
	unconfirmed, err := s.Index.Unsure(s.Scopes, maxCounted)
	if err != nil {
		return b, err
	}
	for _, hash := range unconfirmed {
		size, here, err := s.Attachments.Size(hash)
		if err != nil {
			return b, err
		}
		if here {
			b.Uploads, b.UploadBytes = b.Uploads+1, b.UploadBytes+size
		}
	}
	if b.Update, err = s.AwaitsUpdate(); err != nil {
		return b, err
	}
	err = s.Index.Lacked(s.Scopes, func(hash attach.Hash, _ bool) (bool, error) {
		here, hereErr := s.Attachments.Has(hash)
		there, err := s.Index.AtProvince(s.Scopes, hash)
		if there && !here {
			b.Downloads++
		}
		return b.Downloads < maxCounted, errors.Join(hereErr, err)
	})
	return b, err
}

// MainIsLow reports whether the last heartbeat of a commune's main machine said that files wait. A machine that was
// revoked, has been replaced or has been silent for a month says nothing.
func MainIsLow(
	directory *identity.Directory, machines map[crdt.Device]fleet.Machine, commune crdt.Scope, now time.Time,
) bool {
	var last fleet.Heard
	for device, machine := range machines {
		claims, known := directory.ByDevice(device)
		isMain := known && claims.Role == identity.RoleBox && claims.Covers(commune) && directory.Allows(claims.PeerKey)
		if isMain && machine.Last.GotMin >= last.GotMin {
			last = machine.Last
		}
	}
	return last.FilesWaitAt(now)
}
