package uplink

import "github.com/vungxa/vungxa/node"

// SendOrder is a request to send reviewed records to the centre. Each mark identifies one version of a record.
type SendOrder struct {
	Marks []string `json:"marks" minItems:"1" maxItems:"500" nullable:"false" doc:"From the list. A record that has changed since stays."`
}

// SentUp counts the records that were sent to the centre.
type SentUp struct {
	Sent int `json:"sent"`
}

// ErrNoProvince is returned when a node other than a province's server is asked to send to the centre.
var ErrNoProvince = node.Errorf(node.NotFound,
	"Chỉ máy chủ của tỉnh mới gửi lên trung ương.", "only a province's server sends to the centre")
