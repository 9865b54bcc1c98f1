package ask

import (
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/infer/words"
	"github.com/vungxa/vungxa/node/schema"
)

// The states that a question can ask for.
const (
	received = "received"
	open     = "open"
	overdue  = "overdue"
	dueThen  = "due"
	soon     = "soon"    // due within three days
	running  = "running" // open and not overdue
	expires  = "expires" // due in a period, and without one overdue
	resolved = "resolved"
	doneLate = "late"
	inTime   = "in_time"
)

// opposites are the states after "không" or "chưa".
var opposites = map[string]string{resolved: open, overdue: running, dueThen: running, expires: running, inTime: doneLate, doneLate: inTime}

// phraseBook has a line for each meaning: its kind, its value, and how people say it. A "flag"
// is a field that is true, and a list's item stands under the list's id.
const phraseBook = `register dossiers: hs|so ho so|thu tuc hanh chinh|tthc
register petitions: so phan anh|kien nghi|phan anh kien nghi|pakn
register tasks: cong viec|viec duoc giao
register letters: khieu nai to cao|don khieu nai to cao
LoaiDon complaint: don khieu nai
register documents: van ban|cong van|cong van den
register copies: so chung thuc
state received: tiep nhan|da tiep nhan|nhan|da nhan|moi nhan|nop|da nop|moi nop|moi|phat sinh
state open: chua xong|chua giai quyet|chua xu ly|chua xu ly xong|chua giai quyet xong|chua hoan thanh|chua duoc xu ly|chua tra loi|chua duoc tra loi|dang giai quyet|dang xu ly|dang lam|con ton|ton|ton dong|con mo|dang mo|do dang
state overdue: qua han|tre han|tre hen|qua hen|tre|bi tre|cham|bi cham|cham tre|cham tien do
state expires: het han
state running: con han|trong han|con trong han
state due: den han|toi han|den hen|phai tra|hen tra|co han|phai xong|viec can lam|viec phai lam
state soon: sap den han|sap toi han|sap het han|sap qua han|sap tre|sap tre han|gan den han
state resolved: da xong|xong|da giai quyet|giai quyet|giai quyet xong|da giai quyet xong|da xu ly|xu ly xong|da xu ly xong|hoan thanh|da hoan thanh
state late: xong tre|xong tre han|xong muon|xong qua han|tra tre|tra tre han|tra muon|giai quyet tre|giai quyet tre han|giai quyet qua han|hoan thanh tre han|hoan thanh qua han
state in_time: dung han|dung hen|xong dung han|xong trong han|giai quyet dung han|giai quyet dung hen|hoan thanh dung han
figure on_time: ty le dung han|ti le dung han|ty le dung hen|ty le giai quyet dung han|ty le tre han|ty le qua han|phan tram dung han
figure days: thoi gian trung binh|thoi gian giai quyet|thoi gian giai quyet trung binh|thoi gian xu ly|thoi gian xu ly trung binh|trung binh bao lau|trung binh may ngay
figure online_share: ty le truc tuyen|ti le truc tuyen|ty le nop truc tuyen|ty le online|ty le ho so truc tuyen|ti le ho so truc tuyen|ty le ho so nop truc tuyen
figure supplement_share: ty le bo sung|ty le phai bo sung
figure satisfaction: ty le hai long|ti le hai long|muc do hai long
figure fees: thu duoc bao nhieu le phi|thu duoc bao nhieu phi|thu duoc bao nhieu tien|phi da thu|thu phi|tien phi|le phi da thu|tong phi|tong le phi|tien le phi
share -: ty le|ti le|phan tram
not -: khong|chua|khong duoc|chua duoc|khong bi|chua bi|khong phai
by hamlet: theo thon|tung thon|moi thon|cac thon|thon nao|theo ban|ban nao|theo xom|theo ap|theo to dan pho
by department: theo bo phan|tung bo phan|bo phan nao|theo phong|phong nao|tung phong
by kind: theo loai|tung loai|loai nao|theo thu tuc|tung thu tuc|thu tuc nao
by sector: theo linh vuc|linh vuc nao|tung linh vuc
by officer: theo can bo|tung can bo|can bo nao|theo nguoi|tung nguoi|cua ai|ai
mine me: cua toi|viec cua toi|cua minh|cua em|giao cho toi|giao toi|toi dang giu|toi phu trach|toi dang lam
flag Khan: khan|khan cap|gap
TrangThaiHoSo 5: cho bo sung|can bo sung|phai bo sung|thieu giay to|cho giay to|yeu cau bo sung
TrangThaiHoSo 9: chua tra|chua tra ket qua|cho tra|cho tra ket qua|chua lay|chua den lay
TrangThaiHoSo 10: da tra
TrangThaiHoSo 3: tu choi|bi tu choi
TrangThaiHoSo 7: da rut|xin rut
KenhThucHien 2: online|qua mang
KenhThucHien 3: buu dien
LinhVucPhanAnh waste: rac
LinhVucPhanAnh roads: duong|giao thong|duong sa|duong xa
LinhVucPhanAnh electricity: den duong
LinhVucPhanAnh water: nuoc|nuoc sach|thoat nuoc
LinhVucPhanAnh order: trat tu|trat tu do thi|via he
LinhVucPhanAnh security: an ninh trat tu
LinhVucPhanAnh building: xay dung
LinhVucPhanAnh pollution: moi truong|o nhiem moi truong
LinhVucPhanAnh health: y te|truong hoc|giao duc
LinhVucPhanAnh food: thuc pham
asking -: bao nhieu|may|danh sach|liet ke|thong ke|tong so|so luong|xem|cho xem|cho toi xem|cho toi biet|tim|loc|tat ca|nhung|cac|nao|nhieu nhat
filler -: cua|o|tai|trong|vao|co|la|ve|va|ma|da|dang|con|bi|duoc|thuoc|do|cho|giao cho|giao|hien|hien nay|hien tai|khong a|khong vay|chua a|chua vay|xa|toan xa|ca xa|tinh hinh|thu duoc|a|vay|the|roi|giup|giup toi|tu|qua|loai|linh vuc|thu tuc|viec|xu ly|phu trach|giu|nhieu|it|nhat`

// accented has the book's single words as they are spelled, so that "trẻ" isn't taken for "trễ",
// nor "Tôn" for "tồn".
var accented = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for word := range strings.FieldsSeq(`nhận nộp mới tồn trễ chậm xong ai khẩn gấp rác đường nước mấy xem tìm lọc những các nào không chưa
		của ở tại trong vào có là về và mà đã đang còn bị được thuộc do cho giao hiện xã ạ vậy thế rồi giúp từ qua loại việc giữ nhiều ít nhất`) {
		all[schema.Fold(word)] = word
	}
	return all
})

// onlyResembles reports whether a word was typed with other accents than the book's word has.
func onlyResembles(w words.Word) bool {
	meant, has := accented()[w.Plain]
	return has && w.Typed != meant && w.Typed != w.Plain && schema.Fold(w.Typed) == w.Plain
}

// meaning is what a phrase can stand for.
type meaning struct {
	list  string // a kind of the phrase book, a code list's id, or a flag's field
	value any
	label node.Text
}

var fixed = sync.OnceValue(func() map[string]meaning {
	book := map[string]meaning{}
	for line := range strings.Lines(phraseBook) {
		head, phrases, _ := strings.Cut(strings.TrimSpace(line), ": ")
		kind, value, _ := strings.Cut(head, " ")
		for phrase := range strings.SplitSeq(phrases, "|") {
			book[phrase] = meaning{list: kind, value: value}
		}
	}
	return book
})

func plain(text string) string { return words.Plain(words.Split(text, maxWords)) }

// book returns the meanings of all phrases, the office's own with the fixed ones.
func (o Office) book() map[string][]meaning {
	book := map[string][]meaning{}
	add := func(phrase string, m meaning) {
		if !slices.Contains(book[phrase], m) {
			book[phrase] = append(book[phrase], m)
		}
	}
	listed := map[string]bool{}
	for _, c := range o.Pack.Collections {
		if c.Place != "" || c.KPI == nil {
			continue
		}
		add(plain(c.Label.VI), meaning{list: "register", value: c.ID})
		if o.Leader != nil && !o.Leader.may(schema.Read) {
			listed[listOf(c, c.AssignedField)] = true // A reading would tell her the officers' names.
		}
		for _, f := range c.Fields {
			if list := o.Pack.CodeLists[f.List]; f.Filter && list != nil && !listed[f.List] {
				listed[f.List] = true
				for _, item := range list.Items {
					if f.List == fieldsOfWork && item.Code == item.Label.VI {
						continue
					}
					for _, phrase := range waysToSay(item.Label.VI, f.List == listOf(c, c.AssignedField), f.Name == c.Working().Hamlet) {
						add(phrase, meaning{f.List, item.Code, item.Label})
					}
				}
			}
		}
	}
	for phrase, m := range fixed() {
		if list := o.Pack.CodeLists[m.list]; list != nil {
			item, _ := list.Item(m.value.(string))
			add(phrase, meaning{m.list, item.Code, item.Label})
		} else if m.list == "flag" {
			add(phrase, meaning{list: m.value.(string), value: true})
		} else if m.list == strings.ToLower(m.list) { // a state means more than a status of the same name
			book[phrase] = []meaning{m}
		}
	}
	o.addVocabulary(book)
	return book
}

// fieldsOfWork is the list that officers and dossiers share. An item without a code of its own was made for officers.
// The counter doesn't write it into dossiers, so filtering by it would find none.
const fieldsOfWork = "LinhVuc"

var (
	hamletWords = []string{"thon", "ban", "xom", "ap", "buon", "lang", "to dan pho", "to", "khu pho"}
	titles      = []string{"anh", "chi", "ong", "ba", "co", "chu", "dong chi", "can bo"}
)

// waysToSay returns a name as it is, a person's by title and given name, and a hamlet's with
// any word for a hamlet.
func waysToSay(name string, person, hamlet bool) []string {
	name = plain(name)
	all, short, before := []string{name}, name, []string(nil)
	if person {
		short, before = name[strings.LastIndex(name, " ")+1:], titles
	}
	if hamlet {
		before = hamletWords
		if i := slices.IndexFunc(before, func(word string) bool { return strings.HasPrefix(name, word+" ") }); i >= 0 {
			short = name[len(before[i])+1:]
		}
	}
	if strings.Contains(short, " ") {
		all = append(all, short)
	}
	for _, word := range before {
		all = append(all, word+" "+short, word+" "+name)
	}
	return all
}
