package slips

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/node"
)

// maxKept is the maximum length of one item of a record's list, in characters.
const maxKept = 8000

// Keep encodes a slip as a line of text for storing in a record: compressed JSON in base64. The slip that Read returns
// from it always prints the same, on any machine.
func Keep(s Slip) (string, error) {
	if s.Own == "" {
		file, err := fileOf(s)
		if err != nil {
			return "", err
		}
		s.File = file
	}
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err != nil {
		return "", fmt.Errorf("keep a slip: %w", err)
	}
	if err := json.NewEncoder(w).Encode(s); err != nil {
		return "", fmt.Errorf("keep a slip: %w", err)
	}
	if err := w.Close(); err != nil {
		return "", fmt.Errorf("keep a slip: %w", err)
	}
	line := base64.RawStdEncoding.EncodeToString(packed.Bytes())
	if len(line) > maxKept {
		return "", node.Errorf(node.TooLarge, "Phiếu này dài quá nên không lưu lại được. Hãy rút ngắn giấy tờ và lý do trong hồ sơ.",
			"this slip is too long to be kept; shorten the papers and reasons of the record")
	}
	return line, nil
}

// Read decodes a slip that Keep has encoded.
func Read(line string) (s Slip, err error) {
	packed, err := base64.RawStdEncoding.DecodeString(line)
	if err == nil {
		err = json.NewDecoder(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), maxSlip)).Decode(&s)
	}
	if err != nil {
		return s, fmt.Errorf("read a slip that was printed: %w", err)
	}
	return s, nil
}
