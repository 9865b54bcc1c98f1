package keyring

import (
	"encoding/json"
	"errors"
)

// handed is the form in which a launcher pipes a Secret to a program that may be years newer. Its names must not
// change.
type handed struct {
	Kind     Kind   `json:"kind"`
	Password string `json:"password"`
	Key      []byte `json:"key"`
	Store    []byte `json:"store,omitempty"`
	Number   uint64 `json:"number,omitempty"`
}

// Hand encodes secrets as one line of JSON. Use it only for a pipe to a child process.
func Hand(secrets []Secret) ([]byte, error) {
	var line struct {
		Secrets []handed `json:"secrets"`
	}
	for _, s := range secrets {
		h := handed{Kind: s.Kind, Password: s.password, Key: s.key[:]}
		if s.Kind == Opened {
			h.Store, h.Number = s.store[:], s.number
		}
		line.Secrets = append(line.Secrets, h)
	}
	return json.Marshal(line)
}

// Handed decodes the secrets that Hand has encoded.
func Handed(b []byte) (secrets []Secret, err error) {
	var line struct {
		Secrets []handed `json:"secrets"`
	}
	if json.Unmarshal(b, &line) != nil {
		return nil, errors.New("the launcher's line can't be read") // the cause would quote it
	}
	for _, h := range line.Secrets {
		s := Secret{Kind: h.Kind, password: h.Password, number: h.Number}
		copy(s.store[:], h.Store)
		copy(s.key[:], h.Key)
		secrets = append(secrets, s)
	}
	return secrets, nil
}
