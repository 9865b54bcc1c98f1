package members

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// NewMember describes a server that is to join a province's members.
type NewMember struct {
	Code    string // as `vungxa province member add` printed it
	Machine string // the name that people know it by
	Listen  string // as for ports.ProvinceAddresses
	Address string // the name or IP address at which offices and members reach it; empty means its own address

	// Sheet and Credential will open it. They aren't used in a practice province that isn't protected.
	Sheet, Credential keyring.Secret
	Now               func() time.Time // dates the sheet
}

// Join creates the data directory of a further member, which receives the province's data when it first runs. An error
// leaves the directory empty.
func Join(ctx context.Context, dir string, member NewMember, rand io.Reader) error {
	member.Machine = strings.TrimSpace(norm.NFC.String(member.Machine))
	syncAddress, joinAddress, err := ports.ProvinceAddresses(member.Listen)
	if err := errors.Join(founding.CheckMachineName(member.Machine), err); err != nil {
		return err
	}
	if ports.IsWeb(member.Address) { // Members call each other directly, and not through a reverse proxy.
		member.Address = ports.HostOf(member.Address)
	}
	return founding.Create(dir, func() error {
		keys, err := identity.NewKeys(rand)
		if err != nil {
			return err
		}
		pageAddress, err := ports.PageAddress("")
		if err != nil {
			return err
		}
		host := cmp.Or(member.Address, ports.OwnHost(syncAddress))
		request := joinRequest{
			Address:       net.JoinHostPort(host, fmt.Sprint(ports.Number(syncAddress))),
			KnowsPractice: true, OnlyPractice: datadir.CheckProgram(false) != nil,
		}
		if request.Machine, err = join.NewMachineRequest(keys, member.Machine); err != nil {
			return err
		}
		answer, err := apply(ctx, member.Code, request)
		if err != nil {
			return err
		}
		for name, sealed := range answer.Key {
			file := filepath.Join(dir, datadir.ProvinceKeyFolder, filepath.Base(name))
			if err := atomicfile.WriteFile(file, sealed); err != nil {
				return err
			}
		}
		config := answer.Config
		config.HTTP, config.Sync, config.Thin, config.Join = pageAddress, syncAddress, syncAddress, joinAddress
		config.Public, config.PublicProxies = "", nil // Each machine is opened to the public by its own administrator.
		ring, err := member.createKeys(dir, config, rand)
		if err != nil {
			return err
		}
		return datadir.Enrol(dir, config, keys, ring.Keys(), answer.Certificate, answer.Others...)
	})
}

// createKeys protects the member of a real province, even if the others are from an earlier release and aren't yet.
func (m NewMember) createKeys(dir string, config *datadir.Config, rand io.Reader) (*keyring.Ring, error) {
	founder := founding.Config{Dir: dir, Now: m.Now, Rand: rand}
	if config.IsPractice() && !config.Protected {
		return founder.CreateKeys(config, keyring.Secret{})
	}
	ring, err := founder.CreateKeys(config, m.Sheet)
	if err != nil {
		return nil, err
	}
	return ring, protection.AddCredential(ring, m.Credential)
}

// apply sends the request to the member that issued a code.
func apply(ctx context.Context, typedCode string, request joinRequest) (*joinAnswer, error) {
	address, _, err := provincejoin.ParseLetter(typedCode)
	if err != nil {
		return nil, err
	}
	message, err := json.Marshal(request)
	if err == nil {
		message, err = provincejoin.Exchange(ctx, typedCode, message)
	}
	answer := &joinAnswer{}
	if err == nil {
		err = json.Unmarshal(message, answer)
	}
	switch {
	case errors.Is(err, join.ErrUnreachable):
		return nil, node.Errorf(node.Unavailable,
			"Không gọi được máy chủ ở %s. Hãy xem nó có chạy và tường lửa có mở cổng đó không.",
			"the server at %s can't be reached; see that it runs, and that the firewall lets that port in", address)
	case err != nil, answer.Refused == nil && (answer.Config == nil || answer.Config.Group == nil):
		return nil, level.WithCause(level.Errorf(node.Forbidden,
			"Máy chủ không nhận mã này: gõ sai, đã dùng, hoặc quá một giờ. "+
				"Hãy lấy mã mới: vungxa {province} member add.",
			"the server doesn't take this code: it is mistyped, used, or more than an hour old; "+
				"get another by vungxa {province} member add"), err)
	case answer.Refused != nil:
		return nil, &node.Error{Code: node.Conflict, Message: *answer.Refused}
	}
	return answer, nil
}
