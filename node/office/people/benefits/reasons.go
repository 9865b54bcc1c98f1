package benefits

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// The reasons are printed for the heads of hamlets too, so they never have an identity number.

// say formats a sentence in both languages. An argument that is a Reason is put in in the same language.
func say(vi, en string, args ...any) Reason {
	args = slices.Clone(args)
	for i, arg := range args {
		if r, ok := arg.(Reason); ok {
			args[i] = node.Text(r)
		}
	}
	return Reason(node.Textf(vi, en, args...))
}

// and appends a further remark.
func (r Reason) and(more Reason) Reason { return r.join(" · ", more) }

func (r Reason) join(separator string, more Reason) Reason {
	if r.VI == "" || more.VI == "" {
		return cmp.Or(r, more)
	}
	return Reason{r.VI + separator + more.VI, r.EN + separator + more.EN}
}

func verbatim(text string) Reason { return Reason{text, text} }

func showDay(day string) string { return households.ShowDay(day) }

// showMonth turns "2027-01" into "01/2027".
func showMonth(month string) string {
	return strings.TrimPrefix(showDay(month+"-01"), "01/")
}

var classNames = map[households.Class]Reason{
	households.Poor: {"hộ nghèo", "poor household"}, households.NearPoor: {"hộ cận nghèo", "near-poor household"},
}

var kindNames = map[households.PaymentKind]Reason{
	households.SocialPension:   {"trợ cấp hưu trí xã hội", "social pension"},
	households.SocialAllowance: {"trợ cấp xã hội", "social allowance"},
	households.Pension:         {"lương hưu", "pension"},
	households.Insurance:       {"trợ cấp bảo hiểm xã hội", "insurance benefit"},
	households.Merit:           {"trợ cấp người có công", "allowance for merit"},
}

func kindName(kind households.PaymentKind) Reason {
	return cmp.Or(kindNames[kind], Reason{"khoản khác", "other payment"})
}

// paid names a payment, with its amount if that is known.
func paid(p households.Payment) Reason {
	if p.Amount <= 0 {
		return kindName(p.Kind)
	}
	return say("%s %s", "%s of %s", kindName(p.Kind), reception.Money(p.Amount))
}

func (e entitled) ageReason() Reason {
	day := showDay(e.Birthday)
	var r Reason
	switch {
	case !e.Born.IsDay():
		r = say("Chỉ có năm sinh, tạm tính tròn %d tuổi từ %s", "Only the year is known, so taken as %d from %s", e.Age, day)
	case e.Birthday <= e.today:
		r = say("Đã đủ %d tuổi từ ngày %s", "Has been %d since %s", e.Age, day)
	default:
		r = say("Tròn %d tuổi ngày %s", "Turns %d on %s", e.Age, day)
	}
	if e.Age < e.Rule.Age {
		r = r.join(", ", say("thuộc %s theo đợt rà soát %d", "in a %s by the review of %d", classNames[e.class], e.round))
	}
	if e.From > max(e.Birthday, e.today) {
		r = r.join("; ", say("được hưởng theo quy định mới từ %s", "entitled by the new rule from %s", showDay(e.From)))
	}
	return r
}

func (e entitled) dueReason(hers personsRequests, hasPayments bool) (r Reason) {
	for _, p := range e.smaller {
		r = r.and(say("%s thấp hơn mức trợ cấp", "the %s is less than the benefit", paid(p)))
	}
	if !hasPayments {
		r = Reason{"chưa có danh sách chi trả để đối chiếu", "there is no payment list to compare with yet"}
	}
	r = cmp.Or(r, Reason{"không thấy trong danh sách chi trả", "not found on the payment list"})
	if !e.Born.IsDay() {
		r = r.and(Reason{"cần xem lại giấy tờ", "look at the papers"})
	}
	if e.hasLapsed() {
		r = r.and(say("ngày %s đã ghi không đủ điều kiện, nhưng tuổi, loại hộ hoặc quy định nay đã khác",
			"found not eligible on %s, but the age, the class or the rule has changed since", showDay(e.decision.day)))
	}
	if len(hers.finished) > 0 {
		r = r.and(say("đã có hồ sơ xong ngày %s", "a dossier was finished on %s", showDay(hers.finished[0].finished)))
	}
	if len(hers.namesakes) > 0 {
		r = r.and(Reason{"có hồ sơ của người cùng tên, hãy xem trước", "a namesake has a dossier; look at it first"})
	}
	if len(hers.deaths) > 0 {
		r = r.and(Reason{
			"có hồ sơ khai tử có thể là của người này, hãy xem trước",
			"a death registration may be about this person; look at it first",
		})
	}
	return r
}

func openReason(open []request) Reason {
	switch {
	case len(open) > 1:
		return say("có %d hồ sơ cùng mở cho một người: hãy giữ một", "%d dossiers are open for one person: keep one",
			len(open))
	case open[0].received == "":
		return Reason{"đã soạn đề nghị, chờ người dân ký", "the request is prepared, and waits for a signature"}
	}
	return say("đã tiếp nhận ngày %s, đang giải quyết", "received on %s, and in progress", showDay(open[0].received))
}

func grantedReason(r request, hasPayments bool) Reason {
	if !hasPayments {
		return say("hồ sơ đã xong ngày %s", "the dossier was finished on %s", showDay(r.finished))
	}
	return say("hồ sơ đã xong ngày %s, chưa thấy trong danh sách chi trả",
		"the dossier was finished on %s; not yet on the payment list", showDay(r.finished))
}

var decisionNames = map[string]Reason{
	string(Declined):   {"từ chối", "declined"},
	string(Ineligible): {"không đủ điều kiện", "not eligible"},
	stoppedGone:        {"đã mất hoặc không còn ở xã", "has died or left"},
	stoppedTwice:       {"bị ghi hai lần", "listed twice"},
	keptPaying:         {"vẫn chi trả", "still to be paid"},
}

// summary says what was decided, and why.
func (d decision) summary() Reason { return decisionNames[d.kind].join(": ", verbatim(d.why)) }

// reason says what was decided, why, by whom and when.
func (d decision) reason() Reason {
	return d.summary().and(say("%s ghi ngày %s", "noted by %s on %s", d.by, showDay(d.day)))
}

// rowReason describes a row as the payment list has it.
func rowReason(p households.Payment) Reason {
	r := paid(p)
	if p.From != "" {
		r = r.join(" ", say("từ tháng %s", "from %s", showMonth(monthOf(p.From))))
	}
	if p.PayeeNumber != "" {
		r = r.and(say("mã số %s", "payee number %s", p.PayeeNumber))
	}
	return r
}

// payee describes a row's person, for an officer to compare.
func payee(p households.Payment) Reason {
	r := verbatim("“"+p.Name+"”").join(", ", verbatim(showDay(string(p.Born)))).join(", ", verbatim(p.Hamlet))
	return r.join(", ", paid(p))
}

func maybePaidReason(p households.Payment) Reason {
	return say("có phải là %s trong danh sách chi trả?", "is this %s on the payment list?", payee(p))
}

// departure says what has become of a person.
func departure(p *person) Reason {
	var r Reason
	switch p.Status {
	case households.Died:
		r = Reason{"Mất", "Died"}
	case households.Left:
		r = Reason{"Chuyển đi", "Left"}
	case households.Present:
		return Reason{"Danh sách hộ nghèo ghi là đã mất", "Has died, by the poverty list"}
	default:
		if p.isSaidDead() {
			return Reason{"Danh sách hộ ghi là đã mất", "Has died, by the list of households"}
		}
		return Reason{"Không còn trong danh sách hộ", "No longer on the list of households"}
	}
	if p.Since == "" {
		return say("%s, chưa rõ ngày", "%s on an unknown day", r)
	}
	return say("%s ngày %s", "%s on %s", r, showDay(p.Since))
}

var (
	saidDeadReason = Reason{
		"Danh sách ghi là đã mất, chưa ai xác nhận", "A list notes a death that nobody has confirmed",
	}
	stillPaidReason = Reason{"có thể vẫn đang được chi trả", "the person may still be paid"}
	saidDeadAdvice  = Reason{
		"hãy hỏi trưởng thôn, rồi sửa tình trạng; nếu còn sống thì sửa cả ghi chú",
		"ask the hamlet's head and correct the status; if the person is alive, correct the note too",
	}
)

func goneReason(p *person, month string) Reason {
	return say("%s, vẫn có tên trong danh sách chi tháng %s", "%s, and is still on the payment list for %s",
		departure(p), showMonth(month))
}

func notedDeathReason(month string) Reason {
	return say("Danh sách chi trả ghi là đã mất, nhưng vẫn có tên trong danh sách chi tháng %s",
		"Has died, by the payment list, and is still on it for %s", showMonth(month))
}

// ownerReason says why a row is taken to be a person's.
func (r *row) ownerReason(p *person) Reason {
	how := Reason{"trùng số định danh", "the identity numbers match"}
	if slices.Contains(p.records, r.Resident) {
		how = Reason{"cán bộ đã xác nhận đúng người", "an officer has confirmed the person"}
	}
	reason := paid(r.Payment).and(how)
	if p.Status == households.Unlisted || p.Status == households.Present {
		reason = reason.and(Reason{"hãy hỏi trưởng thôn trước khi dừng", "ask the hamlet's head before you stop it"})
	}
	if r.decision.kind == stoppedGone {
		reason = reason.and(say("đã dừng ngày %s, nhưng nay lại có tên", "stopped on %s, but listed again",
			showDay(r.decision.day)))
	}
	return reason
}

func maybeGoneReason(p *person) Reason {
	return say("%s; có phải là người đang được chi trả không?", "%s; is this the person who is being paid?", departure(p))
}

func candidateReason(p households.Payment, living int) Reason {
	r := say("danh sách chi trả ghi %s", "the payment list has %s", payee(p))
	if living == 0 {
		return r
	}
	return r.and(say("còn %d người đang ở xã cũng khớp với dòng này", "living residents who fit this row too: %d", living))
}

func twiceReason(rows int, month string) Reason {
	return say("Có %d dòng cho một người trong danh sách chi tháng %s", "Has %d rows on the payment list for %s",
		rows, showMonth(month))
}

func stoppedReason(kind households.PaymentKind, from string) Reason {
	return say("Đã dừng %s từ tháng %s", "The %s is stopped from %s", kindName(kind), showMonth(from))
}

func unfoundedReason(d decision, from string) Reason {
	if d.kind == stoppedTwice {
		return say("Đã dừng từ tháng %s vì ghi hai lần, nhưng nay không còn dòng nào được chi",
			"Stopped from %s as listed twice, but now no row is paid at all", showMonth(from))
	}
	return say("Đã dừng từ tháng %s, nhưng theo danh sách hộ người này có thể vẫn ở xã",
		"Stopped from %s, but by the list of households this person may still live here", showMonth(from))
}

func answeredReason(r *row) Reason {
	if r.Resident != (households.ID{}) {
		return Reason{"Đã xác nhận dòng chi trả là của người này", "Confirmed as this person's row of the payment list"}
	}
	return say("Đã xác nhận dòng chi trả không phải của %d người cùng tên",
		"Namesakes who were confirmed not to be this row's person: %d", len(r.NotResident))
}
