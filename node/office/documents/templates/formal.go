package templates

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file writes a document's formal parts (thể thức) by annex I of NĐ 30/2020/NĐ-CP.

// The register of outgoing documents, and its fields.
const (
	outgoingRegister = "outgoing"

	fieldKind       = "Loai"
	fieldSubject    = "TrichYeu"
	fieldNumber     = "SoDi"
	fieldSymbol     = "KyHieu"
	fieldDate       = "NgayBanHanh"
	fieldSigner     = "NguoiKy"
	fieldTitle      = "ChucVu"
	fieldAuthority  = "QuyenHan"
	fieldSignsFor   = "ThayCho"
	fieldAddressees = "KinhGui"
	fieldRecipients = "NoiNhan"
	fieldUnit       = "BoPhan"
	fieldText       = "NoiDung"
	fieldGrounds    = "CanCu"
	fieldTemplate   = "Mau"
	fieldStatus     = "TrangThai"

	kindLetter      = "CV"
	statusWithdrawn = "withdrawn"
)

func (c *catalogue) addFormalParts() {
	add := func(g *group, name, vi, en string, value func(*page) any) {
		g.add(name, text(vi, en), func(p *page, _ item) any { return value(p) })
	}
	setting := func(name string) func(*page) any { return func(p *page) any { return p.office[name] } }
	office := c.group("CoQuan", text("Cơ quan, theo Cài đặt", "The office, from its settings"), nil)
	add(office, "Ten", "Tên cơ quan trong câu", "Its name in text", func(p *page) any { return p.officeName() })
	add(office, "TieuDe", "Tên cơ quan ở đầu trang", "Its name in the letterhead", (*page).letterhead)
	add(office, "CapTren", "Cơ quan chủ quản", "Parent authority", setting("above"))
	add(office, "DiaDanh", "Địa danh", "Place beside the date", setting("place"))
	add(office, "DiaChi", "Địa chỉ", "Address", setting("address"))
	add(office, "DienThoai", "Điện thoại", "Telephone", setting("phone"))

	formal := c.group("VanBan", text("Thể thức, theo sổ văn bản đi", "Formal parts, from the outgoing register"), nil)
	add(formal, "Loai", "Tên loại", "Kind", (*page).kindName)
	add(formal, "So", "Số, ký hiệu", "Number and symbol", (*page).number)
	add(formal, "Ngay", "Ngày ban hành", "Date of issue", (*page).date)
	add(formal, "TrichYeu", "Trích yếu", "Subject", func(p *page) any { return p.formalText(fieldSubject) })
	add(formal, "KinhGui", "Kính gửi", "Addressees", (*page).addressees)
	add(formal, "ThamQuyen", "Thẩm quyền ban hành", "Issuing authority", (*page).authority)
	add(formal, "CanCu", "Các căn cứ", "Legal grounds", (*page).grounds)
	add(formal, "NoiDung", "Nội dung", "Text", (*page).body)
	add(formal, "ChucVu", "Quyền hạn, chức vụ người ký", "Signer's authority and title", (*page).signerTitle)
	add(formal, "NguoiKy", "Họ tên người ký", "Signer's name", func(p *page) any { return p.formalText(fieldSigner) })
	add(formal, "NoiNhan", "Nơi nhận", "Recipients", (*page).recipients)

	articles := c.group("Dieu", text("Từng điều của quyết định", "Each article of a decision"), (*page).articles)
	articles.add("NoiDung", text("Nội dung điều", "Text"), func(_ *page, i item) any { return i.value })

	other := c.group("", text("Lúc lập văn bản", "When the file is made"), nil)
	add(other, "HomNay", "Hôm nay", "Today", func(p *page) any { return moment{p.now, true} })
	add(other, "NguoiLap", "Người lập", "The officer who makes it", func(p *page) any { return p.caller.Officer.Name })
}

// impliedFormalParts returns what is known of a document that isn't in the outgoing register.
func (p *page) impliedFormalParts() map[string]any {
	values := p.subject.Values
	formal := map[string]any{
		fieldKind: p.stock.Kind, fieldSigner: p.office["signer"], fieldTitle: p.office["position"],
	}
	switch register := p.catalogue.register; {
	case p.coversList:
		formal[fieldSubject] = "Tổng hợp " + inline(register.Label.VI)
	case p.stock.ID == stock.Reply:
		formal[fieldSubject], formal[fieldText] = "Trả lời "+inline(register.Label.VI), values["TraLoi"]
		if sender, ok := fields.Text(register.Person.Name).Lookup(values); ok {
			formal[fieldAddressees] = []string{"Ông (bà) " + sender}
		}
	case register.ID == "meetings" && p.stock.ID == stock.Notice:
		formal[fieldSubject] = "Kết luận tại " + inline(fields.Text(register.TitleField).Get(values))
	case register.ID == "meetings":
		formal[fieldSubject] = values[register.TitleField]
	case register.ID == "documents":
		formal[fieldSubject] = values[register.TitleField]
	case register.ID == "dossiers":
		formal[fieldSubject] = values["TenTTHC"]
	}
	return formal
}

// Stamp implements docx.Stamped. A withdrawn document keeps its number and signer, and would pass for one in force.
func (p *page) Stamp() string {
	if p.formalText(fieldStatus) == statusWithdrawn {
		return "VĂN BẢN ĐÃ THU HỒI"
	}
	return ""
}

func (p *page) formalText(field string) string {
	return fields.Text(field).Get(p.formal)
}

func (p *page) formalList(field string) []string {
	return slices.Clone(fields.List(field).Get(p.formal))
}

// formalLabel returns the label of a code in the outgoing register, or "" if there is no such register.
func (p *page) formalLabel(field string) string {
	if outgoing, ok := p.catalogue.pack.Collection(outgoingRegister); ok {
		if f, ok := outgoing.Field(field); ok {
			return labelOf(p.catalogue.pack, f, p.formalText(field))
		}
	}
	return ""
}

// committee matches the name of a People's Committee or Council, a Party committee or the Front: the body, the kind of
// place, and the place.
var committee = lazyregexp.New(
	`(?i)^(ủy ban nhân dân|uỷ ban nhân dân|hội đồng nhân dân|ubnd|hđnd|đảng ủy|đảng uỷ|mttq) ` +
		`(xã|phường|đặc khu|tỉnh|thành phố) (.+)$`)

// officeName returns the name as it stands in a sentence. The settings usually have it in capitals.
func (p *page) officeName() string {
	name := p.office["name"]
	m := committee.FindStringSubmatch(name)
	if m == nil || name != strings.ToUpper(name) {
		return name
	}
	body, place := m[1], m[3]
	if strings.Contains(body, " ") {
		body = capitalised(body)
	}
	if strings.EqualFold(place, p.office["place"]) {
		place = p.office["place"]
	} else {
		words := strings.Fields(place)
		for i := range words {
			words[i] = capitalised(words[i])
		}
		place = strings.Join(words, " ")
	}
	return body + " " + strings.ToLower(m[2]) + " " + place
}

func capitalised(word string) string {
	letters := []rune(strings.ToLower(word))
	return strings.ToUpper(string(letters[0])) + string(letters[1:])
}

func (p *page) letterhead() any {
	return strings.ToUpper(committee.ReplaceAllString(p.office["name"], "$1\n$2 $3"))
}

func (p *page) kindName() any {
	if name := p.formalLabel(fieldKind); name != "" {
		return name
	}
	return p.stock.Name.VI
}

// number leaves a gap for the number until the document is issued.
func (p *page) number() any {
	if number := p.formalText(fieldNumber); number != "" {
		return number
	}
	kind, issuer := cmp.Or(p.formalText(fieldKind), shortGap), cmp.Or(p.issuer(), shortGap)
	if p.catalogue.pack.Layout == schema.LayoutParty {
		return blank(shortGap + "-" + cmp.Or(p.formalText(fieldSymbol), kind+"/"+issuer))
	}
	symbol := kind + "-" + issuer
	if p.formalText(fieldKind) == kindLetter {
		symbol = issuer + "-" + shortGap
	}
	return blank(shortGap + "/" + cmp.Or(p.formalText(fieldSymbol), symbol))
}

// issuer returns the office's abbreviation in a symbol, or "" if neither the pack nor its name tells.
func (p *page) issuer() string {
	if list := p.catalogue.pack.CodeLists["VietTatCoQuan"]; list != nil && len(list.Items) > 0 {
		return list.Items[0].Code
	}
	if m := committee.FindStringSubmatch(p.office["name"]); m != nil {
		return map[byte]string{'u': "UBND", 'h': "HĐND"}[fold.Text(m[1])[0]]
	}
	return ""
}

func (p *page) date() any {
	if day, err := time.Parse(time.DateOnly, p.formalText(fieldDate)); err == nil {
		return moment{Time: day}
	}
	return noDay{strconv.Itoa(p.now.Year())}
}

// dashed writes each item on a line with a dash. The last ends with a full stop, and the others with a semicolon.
func dashed(items []string) string { return "- " + strings.Join(trimmed(items), ";\n- ") + "." }

func trimmed(items []string) []string {
	for i, item := range items {
		items[i] = strings.TrimRight(strings.TrimPrefix(item, "- "), " .;,")
	}
	return items
}

func (p *page) addressees() any {
	switch all := p.formalList(fieldAddressees); len(all) {
	case 0:
		return blank(gap + shortGap)
	case 1:
		return trimmed(all)[0] + "."
	default:
		return "\n" + dashed(all)
	}
}

// recipients begins with the addressees, and ends with who keeps the file copy.
func (p *page) recipients() any {
	kind := p.formalText(fieldKind)
	lines := slices.DeleteFunc(p.formalList(fieldRecipients), func(line string) bool {
		line = fold.Text(strings.TrimPrefix(line, "- "))
		return strings.HasPrefix(line, "nhu tren") || strings.HasPrefix(line, "luu:")
	})
	if p.namesAddressees {
		lines = slices.Insert(lines, 0, "Như trên")
	} else {
		lines = append(p.formalList(fieldAddressees), lines...)
	}
	if len(lines) == 0 {
		lines = []string{gap}
	}
	unit := ""
	if _, abbreviation, ok := strings.Cut(p.formalText(fieldSymbol), "-"); ok && kind == kindLetter {
		unit = ", " + abbreviation
	} else if p.formalText(fieldUnit) != "" {
		unit = ", " + p.formalLabel(fieldUnit)
	}
	return dashed(append(lines, "Lưu: VT"+unit))
}

// signerTitle returns the lines above the signature, such as "TM. ỦY BAN NHÂN DÂN" and "CHỦ TỊCH".
func (p *page) signerTitle() any {
	authority, title := p.formalText(fieldAuthority), cmp.Or(p.formalText(fieldTitle), gap)
	switch authority {
	case "":
	case "Q.":
		title = authority + " " + title
	default:
		title = authority + " " + cmp.Or(p.formalText(fieldSignsFor), gap) + "\n" + title
	}
	return strings.ToUpper(title)
}

// authority is the body in whose name a decision is signed, or else the head on whose authority it is.
func (p *page) authority() any {
	head := cmp.Or(p.formalText(fieldSignsFor), p.formalText(fieldTitle))
	switch {
	case p.formalText(fieldAuthority) == "TM.", p.formalText(fieldAuthority) == "T/M":
		return strings.ToUpper(p.office["name"])
	case fold.Text(head) == "chu tich":
		return strings.ToUpper(head + " " + p.office["name"])
	}
	return blank(gap + gap + gap)
}

var groundOpening = lazyregexp.New(`(?i)^(căn cứ|theo đề nghị|xét) `)

func (p *page) grounds() any {
	all := trimmed(p.formalList(fieldGrounds))
	if len(all) == 0 {
		return blank("Căn cứ " + gap + gap + gap + gap + ";\nTheo đề nghị của " + gap + gap + gap + ".")
	}
	for i, ground := range all {
		if !groundOpening.MatchString(ground) {
			all[i] = "Căn cứ " + ground
		}
	}
	return strings.Join(all, ";\n") + "."
}

// paragraphs returns the lines of the officer's text, without empty ones, since paragraphs have their own spacing.
func (p *page) paragraphs() (lines []string) {
	for line := range strings.Lines(p.formalText(fieldText)) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

func (p *page) body() any {
	if lines := p.paragraphs(); lines != nil {
		return strings.Join(lines, "\n")
	}
	return blank(lineGap)
}

var articleOpening = lazyregexp.New(`(?i)^điều\s+\d+\s*[.:]\s*`)

// articles divides the text at the lines that begin with "Điều 1." and so on. Without any, each line is an article.
func (p *page) articles() (items []item) {
	lines := p.paragraphs()
	if lines == nil {
		return []item{{value: blank(gap + gap + gap + gap)}, {value: blank(closed(gap + gap + gap + gap))}}
	}
	lines[len(lines)-1] = closed(lines[len(lines)-1])
	numbered := slices.ContainsFunc(lines, articleOpening.MatchString)
	for _, line := range lines {
		if last := len(items) - 1; numbered && last >= 0 && !articleOpening.MatchString(line) {
			items[last].value = items[last].value.(string) + "\n" + line
		} else {
			items = append(items, item{value: articleOpening.ReplaceAllString(line, "")})
		}
	}
	return items
}
