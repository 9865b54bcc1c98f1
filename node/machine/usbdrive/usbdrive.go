// Package usbdrive is the part of a node that syncs by USB drive, where there is no connection.
//
// Package bundle writes and reads the encrypted files. This package finds the drives, chooses the recipients, and
// tells the user what each file on a drive is and what to do about a failure. The page has one button, which imports
// what is addressed to this node and exports what the recipients lack. The command line has the two steps apart.
//
// [Mounted], [Open] and [Explain] also serve features that put other files on a drive, such as enrolment.
package usbdrive

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// waitingDir, in the data directory, holds bundles that depend on one that hasn't arrived.
const waitingDir = "waiting"

// Syncer is what a Service needs of the replica.
type Syncer interface {
	bundle.Exchange
	// Peers returns the state of each connection.
	Peers() []replica.State
	// HasSentBundle reports whether a drive has ever brought something that a device wrote.
	HasSentBundle(crdt.Device) bool
}

// Deliveries keeps the delivery status of saves. The engine implements it.
type Deliveries interface {
	// Carry records that a courier has been given each log up to an entry.
	Carry(courier string, upTo map[crdt.LogID]uint64) error
	// Unsent returns how many saves the province hasn't signed for.
	Unsent() (count int, oldestMS *int64, err error)
}

// Config is what a Service needs.
type Config struct {
	Dir        string // the data directory
	Self       *datadir.Self
	Syncer     func() Syncer
	Deliveries Deliveries

	// DeviceName returns the name by which users know a device, and RoleNames are the roles as the page calls them.
	DeviceName func(crdt.Device) string
	RoleNames  map[identity.Role]string
	// Excluded reports whether no drive is to be written for a device, because it is revoked for instance.
	Excluded func(identity.Claims) bool
	// FilesWait, unless nil, reports whether files are kept off the connection to a device, which then needs a drive.
	FilesWait func(crdt.Device) bool
	// IsMember reports whether a device is one of the province's current servers.
	IsMember func(crdt.Device) bool
	// Notices, unless nil, lets drives tell revoked machines of their revocation.
	Notices Notices

	// Ready waits until the node can commit what it imports.
	Ready func(context.Context) error
	// BeforeExport lets the node answer what a drive has just brought, so that the same drive takes the answers back.
	BeforeExport func(context.Context)
	// JoinRequests returns the communes whose requests to join lie on a drive.
	JoinRequests func(path string) []string
	// LeaveProof, unless nil, adds an office's proof of membership to a drive that has files for its province.
	LeaveProof func(*bundle.Stick) error
	// TakeProofs, unless nil, reads such proofs.
	TakeProofs func(ctx context.Context, path string, drive *bundle.Stick) error
}

// Request is what the command line asks a node to do with a drive.
type Request struct {
	Path     string   `json:"path"`
	To       []string `json:"to"`       // names or ids of devices; nil means the proposed recipients
	After    bool     `json:"after"`    // export only what didn't fit on the last drive
	Together bool     `json:"together"` // export one bundle for all recipients
	Part     int      `json:"part"`     // the most bytes in one file; zero means as many as possible
	Answer   bool     `json:"answer"`   // after an import, write receipts on the drive
}

// Service syncs a node by USB drive. It implements [api.Sticks].
type Service struct {
	cfg     Config
	bundles *bundle.Bundles
}

// New returns a Service, which has to be opened before use.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Open prepares the Service, once the replica exists.
func (s *Service) Open() (err error) {
	self := s.cfg.Self
	s.bundles, err = bundle.New(bundle.Config{
		Certificate: self.Certificate, Key: self.Keys.HPKE, Sign: self.Sign, Directory: self.Directory,
		Exchange: exchange{s.cfg.Syncer(), s}, Waiting: filepath.Join(s.cfg.Dir, waitingDir),
	})
	return err
}

// Part returns what USB drives add to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "usbdrive",
		Open: s.Open,
		Jobs: []part.Job{
			part.NewJob("bundle-export", s.Export),
			part.NewJob("bundle-import", s.Import),
			part.NewJob("bundle-inspect", func(ctx context.Context, r Request) (StickContents, error) {
				return s.InspectStick(ctx, r.Path)
			}),
		},
	}
}

// exchange is the replica, with what the node has to do before and after it writes a bundle.
type exchange struct {
	bundle.Exchange
	service *Service
}

func (e exchange) Write(ctx context.Context, request replica.Order) (*replica.Written, error) {
	e.service.cfg.BeforeExport(ctx)
	return e.Exchange.Write(ctx, request)
}

func (e exchange) Carry(to []crdt.Device, written *replica.Written) error {
	if err := e.Exchange.Carry(to, written); err != nil {
		return err
	}
	upTo := map[crdt.LogID]uint64{}
	for log, sent := range written.Sent {
		upTo[log] = sent.Seq
	}
	return e.service.cfg.Deliveries.Carry("USB → "+strings.Join(e.service.names(to), ", "), upTo)
}

// withDrive opens the drive at a path for the duration of use.
func (s *Service) withDrive(path string, use func(*bundle.Stick) error) error {
	drive, err := Open(s.cfg.Dir, path)
	if err != nil {
		return err
	}
	return errors.Join(use(drive), Explain(drive.Close()))
}

// InspectStick lists what lies on a drive, and changes nothing.
func (s *Service) InspectStick(_ context.Context, path string) (contents StickContents, err error) {
	err = s.withDrive(path, func(drive *bundle.Stick) error {
		files, err := s.bundles.Inspect(drive)
		if err != nil {
			return Explain(err)
		}
		contents = StickContents{
			Path: path, Free: drive.Free(), Files: s.describeFiles(files), Asks: s.cfg.JoinRequests(path),
		}
		if datadir.SameDisk(s.cfg.Dir, path) {
			warning := jsontype.Label(OwnDisk)
			contents.Note = &warning
		}
		return nil
	})
	return contents, err
}

// SwapStick imports what is addressed to this node, and exports what the recipients lack.
func (s *Service) SwapStick(ctx context.Context, r StickOrder) (result StickSwapped, err error) {
	to, err := s.resolve(r.To)
	if err != nil {
		return result, err
	}
	err = s.withDrive(r.Path, func(drive *bundle.Stick) error {
		if err := s.takeSmallFiles(ctx, r.Path, drive); err != nil {
			return err
		}
		swap, err := s.bundles.Swap(ctx, drive, to, r.GoOn)
		if err != nil {
			return Explain(err)
		}
		result = StickSwapped{
			Path: r.Path, Entries: swap.Entries, Receipts: swap.Receipts, Files: s.describeFiles(swap.Files),
		}
		for device, exported := range swap.Exported {
			written := s.describeExport([]crdt.Device{device}, exported, swap.Failed[device])
			result.Written = append(result.Written, written)
		}
		s.leaveProof(drive, result.Written)
		s.leaveNotices(drive, swap.Files, &result)
		slices.SortFunc(result.Written, func(a, b StickWritten) int { return strings.Compare(a.Name, b.Name) })
		return nil
	})
	return result, err
}

// Export writes what the recipients lack, and imports nothing. A failure for one recipient is part of the result.
func (s *Service) Export(ctx context.Context, r Request) (result StickSwapped, err error) {
	to, err := s.resolve(r.To)
	if err != nil {
		return result, err
	}
	groups := [][]crdt.Device{to}
	if !r.Together {
		groups = slices.Collect(slices.Chunk(to, 1))
	}
	err = s.withDrive(r.Path, func(drive *bundle.Stick) error {
		result.Path = r.Path
		for _, group := range groups {
			exported, err := s.bundles.Export(ctx, drive, bundle.Order{To: group, After: r.After, Part: r.Part})
			if err != nil && ctx.Err() != nil {
				return err
			}
			result.Written = append(result.Written, s.describeExport(group, exported, err))
		}
		s.leaveProof(drive, result.Written)
		return nil
	})
	return result, err
}

// Import takes in what is addressed to this node, and writes answers if the request asks for them.
func (s *Service) Import(ctx context.Context, r Request) (result StickSwapped, err error) {
	if err := s.cfg.Ready(ctx); err != nil {
		return result, err
	}
	if r.Answer {
		return s.SwapStick(ctx, StickOrder{Path: r.Path, To: []string{}})
	}
	err = s.withDrive(r.Path, func(drive *bundle.Stick) error {
		if err := s.takeSmallFiles(ctx, r.Path, drive); err != nil {
			return err
		}
		imported, err := s.bundles.Import(ctx, drive)
		if err != nil {
			return Explain(err)
		}
		result = StickSwapped{
			Path: r.Path, Entries: imported.Entries, Receipts: imported.Receipts,
			Files: s.describeFiles(imported.Files),
		}
		s.leaveNotices(nil, imported.Files, &result)
		return nil
	})
	return result, err
}

// takeSmallFiles reads what a drive has for this node besides bundles.
func (s *Service) takeSmallFiles(ctx context.Context, path string, drive *bundle.Stick) error {
	if err := s.takeNotice(drive); err != nil || s.cfg.TakeProofs == nil {
		return err
	}
	return s.cfg.TakeProofs(ctx, path, drive)
}

// leaveProof adds the office's proof of membership, if files were written for the province.
func (s *Service) leaveProof(drive *bundle.Stick, written []StickWritten) {
	forProvince := slices.ContainsFunc(written, func(w StickWritten) bool {
		device, _ := crdt.ParseDevice(w.Device) // What can't be read names no machine.
		recipient, _ := s.cfg.Self.Directory.ByDevice(device)
		return len(w.Files) > 0 && recipient.Role == identity.RoleHub
	})
	if forProvince && s.cfg.LeaveProof != nil {
		_ = s.cfg.LeaveProof(drive) // A drive that is full now still delivers its bundles, and few provinces need this.
	}
}
