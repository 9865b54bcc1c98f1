package auth

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// minPieces is the least number of predictable pieces in a password that doesn't count as common. The pieces are the
// words below, the names of the officer and her commune, runs on the keyboard, repetitions, dates and short numbers;
// any other character but a separator is a piece of its own. A list of leaked passwords would be large, and would miss
// the Vietnamese ones.
const minPieces = 5

// commonWords are frequent parts of passwords, without accents or spaces. They were chosen by judgement, not measured.
var commonWords = strings.Fields(`
	matkhau mat khau moi cuatoi dangnhap taikhoan quantri quantrivien canbo congchuc chutich phochutich bithu lanhdao
	vanphong vanthu motcua tuphap hotich diachinh ketoan ubnd uyban nhandan xa phuong tinh hoso dichvucong vungxa
	vietnam viet nam hanoi saigon hochiminh danang haiphong cantho bacho doclap tudo hanhphuc giadinh maytinh
	anhyeuem emyeuanh yeuem yeuanh anhnhoem emnhoanh maiyeu maimai tinhyeu iuem voyeu chongyeu conyeu meyeu yeu
	khongbiet khongco khongcopass khongnho xinchao camon thanhcong mayman binhan motdenchin mothaiba depzai deptrai
	ngay thang sinh ngaysinh sinhnhat sdt dienthoai sodienthoai cccd
	xinhgai congchua hoangtu thienthan bongda nguyen tran pham hoang
	password passwd pass admin administrator root user guest test login welcome letmein changeme default secret master
	iloveyou love you hello abc qazwsx 1qaz 2wsx 3edc zaq1 1q2w3e 1q2w3e4r 1q2w3e4r5t q1w2e3r4 a1b2c3 a1b2c3d4
	sunshine princess football baseball superman batman dragon monkey shadow trustno1 whatever freedom starwars
	computer internet windows microsoft google facebook samsung iphone michael jennifer jordan charlie`)

var (
	keyboardRuns = strings.Fields("01234567890 abcdefghijklmnopqrstuvwxyz qwertyuiop asdfghjkl zxcvbnm !@#$%^&*()")
	// predictableNumber matches a short number, a date, or a telephone or identity number.
	predictableNumber = lazyregexp.New(`^\d{1,12}$`)
	separators        = strings.NewReplacer(" ", "", ".", "", ",", "", "-", "", "_", "", "/", "")
	lookalikes        = strings.NewReplacer("@", "a", "4", "a", "3", "e", "1", "i", "0", "o", "$", "s", "5", "s")
)

// RefuseCommon returns an error for a password that is easy to guess. names are what a guesser would try: the officer's
// name and handle, and the [PlaceNames] of her office.
func RefuseCommon(password string, names ...string) error {
	words := slices.Clone(commonWords)
	for _, name := range names {
		parts := strings.FieldsFunc(fold.Text(name), func(r rune) bool { return r < 'a' || r > 'z' })
		for first := range parts {
			for last := first; last < len(parts); last++ {
				words = append(words, strings.Join(parts[first:last+1], ""))
			}
		}
	}
	if countPieces([]rune(separators.Replace(fold.Text(password))), words) >= minPieces {
		return nil
	}
	return fieldError("password",
		"Mật khẩu này quá dễ đoán. Đừng dùng tên người, tên xã, ngày sinh, số điện thoại, dãy phím hay từ quen thuộc; "+
			"hãy chọn một câu riêng.",
		"This password is too easy to guess. Avoid names of people and places, dates, telephone numbers, rows of keys "+
			"and usual words; choose a phrase.")
}

// PlaceNames returns the names of the commune and its province, or of the province, that has a code.
func PlaceNames(code string) []string {
	place, _ := places.Member(code) // An unknown place has no names.
	return []string{place.Name, place.Province.Name}
}

// refuseCommon is RefuseCommon with the names of an officer and of this node's place.
func (a *Auth) refuseCommon(password string, o Officer) error {
	return RefuseCommon(password, append(PlaceNames(a.Place), o.Name, o.ID)...)
}

// CheckUnlocks refuses an officer's present password as the key to a real node's disk, if it is easy to guess. It may be
// from before this node refused such ones.
func (a *Auth) CheckUnlocks(password string, o Officer) error {
	if !a.RealData || a.refuseCommon(password, o) == nil {
		return nil
	}
	return fieldError("password",
		"Mật khẩu của bạn quá dễ đoán, nên không bảo vệ được dữ liệu. Hãy đổi mật khẩu trên trang của máy này trước.",
		"Your password is too easy to guess, so it wouldn't protect the data. Change it on this machine's page first.")
}

// countPieces returns the least number of predictable pieces (see minPieces) in a password, given the known words.
func countPieces(text []rune, words []string) int {
	least := make([]int, len(text)+1) // for each prefix
	for end := 1; end <= len(text); end++ {
		least[end] = least[end-1] + 1
		for start := range end - 1 {
			if least[start]+1 < least[end] && isPredictable(string(text[start:end]), string(text[:start]), words) {
				least[end] = least[start] + 1
			}
		}
	}
	return least[len(text)]
}

func isPredictable(piece, before string, words []string) bool {
	if slices.Contains(words, piece) || slices.Contains(words, lookalikes.Replace(piece)) ||
		predictableNumber.MatchString(piece) {
		return true
	}
	runes := []rune(piece)
	if len(runes) < 3 {
		return false
	}
	slices.Reverse(runes)
	isRun := func(run string) bool { return strings.Contains(run, piece) || strings.Contains(run, string(runes)) }
	period := strings.Index((piece + piece)[1:], piece) + 1 // the length of what it repeats, as "ab" in "ababab"
	repeats := period < len(piece) && period <= 4
	return repeats || strings.Contains(before, piece) || slices.ContainsFunc(keyboardRuns, isRun)
}
