package api

import (
	"encoding/base64"
	"fmt"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

// maxFileKey is the extension under which an operation states the size of its largest file.
const maxFileKey = "x-max-file-bytes"

// limitFile makes room in an operation's body for its file, if it takes one.
func limitFile(op *huma.Operation, o route.Operation) {
	if o.MaxFileBytes == 0 {
		return
	}
	op.Extensions[maxFileKey], op.MaxBodyBytes = o.MaxFileBytes, o.MaxFileBytes
	if !o.Upload {
		op.MaxBodyBytes = int64(base64.StdEncoding.EncodedLen(int(o.MaxFileBytes))) + maxBody
	}
}

// tooLarge says why an operation has refused a body for its size. It names the limit of the file if there is one,
// because that is the size which a person can see.
func tooLarge(op *huma.Operation) node.Text {
	if limit, ok := op.Extensions[maxFileKey].(int64); ok {
		return node.Textf("Tệp quá lớn (tối đa %s). Hãy chia nhỏ, hoặc chọn tệp nhỏ hơn.",
			"The file is too large (at most %s). Split it, or choose a smaller one.", sizeText(limit))
	}
	return node.Textf("Yêu cầu quá lớn (tối đa %s). Hãy chia nhỏ ra.",
		"The request is too large (at most %s). Split it.", sizeText(op.MaxBodyBytes))
}

func sizeText(bytes int64) string {
	if bytes%(1<<20) == 0 {
		return fmt.Sprint(bytes>>20, " MB")
	}
	return fmt.Sprint(bytes>>10, " KB")
}
