package checkpointsync

import (
	"context"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/sync/identity"
)

// A province that is restored from a backup has forgotten its latest checkpoints. An office that syncs soon gives them
// back. Otherwise the province signs a checkpoint that makes them void, and their revocations with them. The office
// obeys that checkpoint, but goes on refusing the revoked machines, and hands the province its own signature back in a
// record, which travels by any carrier. Package server/province then repeats the revocation.

// Collection holds the revocations that offices have handed back.
const Collection = "revocations"

const (
	fieldMachine = "May"
	fieldProof   = "LenhCat"
	maxProof     = 8000     // characters, as in the pack
	program      = "vungxa" // the author of those records
)

// Forgotten is a revocation that is not in force, although the province once made it.
type Forgotten struct {
	Scope   crdt.Scope
	Machine crdt.Device
	// Cuts are the revocations as the province signed them. They are nil if there is only an office's word for them.
	Cuts []crdt.Cut

	checkpoint crdt.Hash
}

// IsRefused reports whether a device is revoked, or was revoked by a checkpoint that the province has forgotten.
func (f *Follower) IsRefused(device crdt.Device) bool {
	return f.IsRevoked(device) || slices.ContainsFunc(f.Self.Config.Scopes, func(scope crdt.Scope) bool {
		void, _ := f.Engine.Authority(scope).Void()
		return slices.ContainsFunc(void, revokes(device))
	})
}

// ForgottenHere returns the forgotten revocations among the checkpoints that this node holds.
func (f *Follower) ForgottenHere() (all []Forgotten) {
	for _, scope := range f.Self.Config.Scopes {
		void, hashes := f.Engine.Authority(scope).Void()
		for i, checkpoint := range void {
			if cuts := f.notInForce(checkpoint); cuts != nil {
				all = append(all, Forgotten{scope, cuts[0].Subject.Device, cuts, hashes[i]})
			}
		}
	}
	return all
}

// notInForce returns those of a checkpoint's revocations that the valid checkpoints lack.
func (f *Follower) notInForce(checkpoint *crdt.Checkpoint) (cuts []crdt.Cut) {
	for _, cut := range checkpoint.Cuts {
		if cut.Subject.Kind == crdt.SubjectDevice && !f.revokedIn(checkpoint.Scope, cut.Subject.Device) {
			cuts = append(cuts, cut)
		}
	}
	return cuts
}

// HandBackPart returns the loop by which an office hands forgotten revocations back to its province, and an uplink to
// the centre.
func (f *Follower) HandBackPart() part.Part {
	saved := map[crdt.Hash]bool{} // Once is enough: this machine's own saves may be hidden.
	return part.Part{Name: "revocations", Loops: []loop.Loop{{
		Name: "revocations.hand-back", Changed: []func() <-chan struct{}{f.Engine.Changed},
		Run: func(ctx context.Context) error {
			for _, forgotten := range f.ForgottenHere() {
				if saved[forgotten.checkpoint] {
					continue
				}
				if err := f.handBack(ctx, forgotten); err != nil {
					return err
				}
				saved[forgotten.checkpoint] = true
			}
			return nil
		},
	}}}
}

// handBack saves a revocation with its proof, unless the same record exists.
func (f *Follower) handBack(ctx context.Context, forgotten Forgotten) error {
	proof, err := f.proofOf(forgotten)
	if err != nil {
		return err
	}
	values := map[string]any{fieldMachine: forgotten.Machine.String()}
	if proof != "" {
		values[fieldProof] = proof
	}
	exists := false
	err = f.Engine.EachPlaced(Collection, func(record engine.Placed) error {
		exists = exists ||
			record.Values[fieldMachine] == values[fieldMachine] && record.Values[fieldProof] == values[fieldProof]
		return nil
	})
	if err != nil || exists {
		return err
	}
	_, err = f.Engine.Save(ctx, engine.Save{
		Officer: program, Class: crdt.ClassRecords, Keeper: Collection,
		Changes: []engine.Change{{Collection: Collection, Values: values}},
	})
	return err
}

// proofOf returns the signed checkpoints in base64, or "" if they aren't held or don't fit into a record.
func (f *Follower) proofOf(forgotten Forgotten) (string, error) {
	chain, err := f.Engine.VoidChain(forgotten.Scope, forgotten.checkpoint)
	if err != nil || chain == nil {
		return "", err
	}
	encoded, err := chain.Encode()
	if err != nil || base64.StdEncoding.EncodedLen(len(encoded)) > maxProof {
		return "", nil // The province then lists the machine for a person to decide.
	}
	return base64.StdEncoding.EncodeToString(encoded), nil
}

// HandedBack returns the revocations that offices have handed back and that aren't in force. Any machine can write
// such a record, so only those whose signatures verify have Cuts.
func (f *Follower) HandedBack() (all []Forgotten, err error) {
	err = f.Engine.EachPlaced(Collection, func(record engine.Placed) error {
		if checkpoint := f.verifyProof(record); checkpoint != nil {
			if cuts := f.notInForce(checkpoint); cuts != nil {
				all = append(all, Forgotten{Scope: record.Scope, Machine: cuts[0].Subject.Device, Cuts: cuts})
			}
			return nil
		}
		text := fields.Text(fieldMachine).Get(record.Values)
		device, _ := crdt.ParseDevice(text) // What can't be read names no machine.
		machine, known := f.Self.Directory.ByDevice(device)
		if known && machine.Role != identity.RoleHub && machine.Covers(record.Scope) && !f.IsRevoked(device) {
			all = append(all, Forgotten{Scope: record.Scope, Machine: device})
		}
		return nil
	})
	return all, err
}

// verifyProof returns the first checkpoint in a record, or nil unless the province's current group has signed it.
func (f *Follower) verifyProof(record engine.Placed) *crdt.Checkpoint {
	text := fields.Text(fieldProof).Get(record.Values)
	encoded, _ := base64.StdEncoding.DecodeString(text) // What isn't base64 doesn't decode as a chain.
	chain, err := identity.DecodeChain(encoded)
	if err != nil {
		return nil
	}
	all, _, err := f.Self.Directory.VerifyChain(chain)
	if err != nil || all[0].Scope != record.Scope {
		return nil
	}
	return all[0]
}
