package lists

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reads what a list of residents says of a person beyond who she is: her telephone and her ethnicity. Neither
// is used to match a row with a record.

func (rd *reader) readDetails(t *table, raw rawRow, r *row) {
	var fault *node.Text
	r.phone, fault = readPhone(t.text(raw, rolePhone))
	r.remark(fault)
	if rd.ethnicities != nil {
		r.ethnicity, fault = readEthnicity(t.text(raw, roleEthnicity), rd.ethnicities)
		r.remark(fault)
	}
}

var (
	// phoneNumber has a mobile number of nine digits or a fixed one of ten, after the zero or the country's code.
	phoneNumber = lazyregexp.New(`^(?:\+?840?|0)?([35789]\d{8}|2\d{9})$`)
	// nextPhone divides several numbers in one cell.
	nextPhone = lazyregexp.New(`[/;]|, | [-–] | hoặc `)
)

// readPhone reads the first telephone number in a cell, and puts back the zero that Excel drops.
func readPhone(text string) (string, *node.Text) {
	if isEmpty(text) {
		return "", nil
	}
	for _, written := range []string{text, nextPhone.Split(text, 2)[0]} {
		digits := grouping.Replace(strings.NewReplacer("(", "", ")", "").Replace(written))
		if m := phoneNumber.FindStringSubmatch(digits); m != nil {
			return "0" + m[1], nil
		}
	}
	return "", new(node.Textf("“%s” không phải số điện thoại đầy đủ, nên không được nhập.",
		"“%s” is no complete telephone number, and is left out.", short(text)))
}

// letters returns a text without accents, case, spaces and signs, so that Ê-đê, Ê Đê and Êđê are one.
func letters(text string) string { return strings.Join(fold.Words(text), "") }

// ethnicityCodes returns the codes of the pack's ethnic groups by the letters of their names.
func ethnicityCodes(pack *schema.Pack) map[string]string {
	codes := map[string]string{}
	if list := pack.CodeLists["DanToc"]; list != nil {
		for _, item := range list.Items {
			codes[letters(item.Label.VI)], codes[letters(item.Label.EN)] = item.Code, item.Code
		}
	}
	return codes
}

// readEthnicity takes names and no numbers, because forms number the groups in different ways.
func readEthnicity(text string, codes map[string]string) (string, *node.Text) {
	if isEmpty(text) {
		return "", nil
	}
	if code := codes[letters(text)]; code != "" {
		return code, nil
	}
	return "", new(node.Textf("Danh mục dân tộc không có “%s”, nên ô này không được nhập.",
		"“%s” isn't in the list of ethnic groups, and is left out.", short(text)))
}
