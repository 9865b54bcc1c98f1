package boxkey

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"

	"github.com/google/go-tpm/legacy/tpm2" // smaller than the newer package, and it has all that is needed
	"github.com/google/go-tpm/tpmutil"
)

// Both objects are exempt from the TPM's lockout (FlagNoDA). They have no password to guess, and a TPM counts each
// power cut as a wrong guess.
var (
	// storageKey is the template of the parent key. A TPM derives the same key from it until it is cleared, so nothing
	// has to be stored in the TPM.
	storageKey = tpm2.Public{
		Type: tpm2.AlgECC, NameAlg: tpm2.AlgSHA256, Attributes: tpm2.FlagStorageDefault | tpm2.FlagNoDA,
		ECCParameters: &tpm2.ECCParams{
			Symmetric: &tpm2.SymScheme{Alg: tpm2.AlgAES, KeyBits: 128, Mode: tpm2.AlgCFB}, CurveID: tpm2.CurveNISTP256,
		},
	}
	sealedObject = tpm2.Public{
		Type: tpm2.AlgKeyedHash, NameAlg: tpm2.AlgSHA256,
		Attributes: tpm2.FlagFixedTPM | tpm2.FlagFixedParent | tpm2.FlagUserWithAuth | tpm2.FlagNoDA,
	}
)

// openTPM opens a device, or the Unix socket of a software TPM.
func openTPM(path string) (io.ReadWriteCloser, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, err
	case info.Mode()&fs.ModeSocket != 0:
		return net.Dial("unix", path)
	case info.Mode()&fs.ModeCharDevice != 0:
		return os.OpenFile(path, os.O_RDWR, 0)
	}
	return nil, fmt.Errorf("%s is neither a device nor a socket", path)
}

// withStorageKey calls use with an open TPM and the handle of the parent key.
func withStorageKey(path string, use func(tpm io.ReadWriter, parent tpmutil.Handle) error) (err error) {
	tpm, err := openTPM(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, tpm.Close()) }()
	parent, _, err := tpm2.CreatePrimary(tpm, tpm2.HandleOwner, tpm2.PCRSelection{}, "", "", storageKey)
	if err != nil {
		return fmt.Errorf("derive the storage key: %w", err)
	}
	return errors.Join(use(tpm, parent), tpm2.FlushContext(tpm, parent))
}

// seal returns the object's TPM2B_PUBLIC and TPM2B_PRIVATE, one after the other.
func seal(path string, secret []byte) (sealed []byte, err error) {
	err = withStorageKey(path, func(tpm io.ReadWriter, parent tpmutil.Handle) error {
		private, public, _, _, _, err := tpm2.CreateKeyWithSensitive(
			tpm, parent, tpm2.PCRSelection{}, "", "", sealedObject, secret)
		if err != nil {
			return fmt.Errorf("seal: %w", err)
		}
		sealed, err = tpmutil.Pack(tpmutil.U16Bytes(public), tpmutil.U16Bytes(private))
		return err
	})
	return sealed, err
}

func unseal(path string, sealed []byte) (secret []byte, err error) {
	var public, private tpmutil.U16Bytes
	if _, err := tpmutil.Unpack(sealed, &public, &private); err != nil {
		return nil, fmt.Errorf("read the sealed key: %w", err)
	}
	err = withStorageKey(path, func(tpm io.ReadWriter, parent tpmutil.Handle) error {
		object, _, err := tpm2.Load(tpm, parent, "", public, private)
		if err != nil {
			return fmt.Errorf("load the sealed key: %w", err)
		}
		secret, err = tpm2.Unseal(tpm, object, "")
		return errors.Join(err, tpm2.FlushContext(tpm, object))
	})
	return secret, err
}
