package provincejoin

import (
	"io"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// ParseLetter splits the "address/code" that is printed on a letter of invitation. The address that it returns has a
// port.
func ParseLetter(typed string) (address string, code join.Code, err error) {
	typed = strings.TrimSpace(typed)
	if _, rest, ok := strings.Cut(typed, "://"); ok { // Chat and mail programs turn the text into a link.
		typed = rest
	}
	slash := strings.LastIndex(typed, "/")
	if slash < 1 {
		return "", code, errNoAddress
	}
	letters := typed[slash+1:]
	if code, err = join.ParseCode(letters); err != nil || len(invitations.Plain(letters)) != join.Long {
		return "", code, errMalformedCode
	}
	_, host := splitLetter(typed)
	return ports.WithDefault(host, ports.ProvinceJoin), code, nil
}

// EncodeRequest returns an office's request to join. machines are certificates that the office has issued, beginning
// with that of the machine that asks.
func EncodeRequest(
	office founding.OfficeKey, code join.Code, machines [][]byte, now time.Time, rand io.Reader,
) ([]byte, error) {
	selfSigned, err := office.SelfSign(rand)
	if err != nil {
		return nil, err
	}
	certificates := append([][]byte{selfSigned}, machines...)
	return invitations.Ask(code, office.Key, office.Practice, now.UnixMilli(), certificates)
}

// request returns this office's request, for all of its machines.
func (j *Joiner) request(code join.Code) ([]byte, error) {
	self := j.cfg.Self
	office := founding.OfficeKey{Key: self.Keys.Office, Commune: *self.Config.Commune, Practice: self.Config.IsPractice()}
	machines, err := j.machines()
	if err != nil {
		return nil, err
	}
	return EncodeRequest(office, code, machines, j.cfg.Now(), j.cfg.Rand)
}

// machines returns the certificates that this office has issued, beginning with this machine's.
func (j *Joiner) machines() ([][]byte, error) {
	self := j.cfg.Self
	issuedByOffice, err := identity.New(identity.Public(self.Keys.Office))
	if err != nil {
		return nil, err
	}
	machines := [][]byte{self.Certificate}
	for _, claims := range self.Directory.All() {
		cert, _ := self.Directory.Certificate(claims.Device)
		if _, err := issuedByOffice.Verify(cert); err == nil && claims.Device != self.Claims.Device {
			machines = append(machines, cert)
		}
	}
	return machines, nil
}
