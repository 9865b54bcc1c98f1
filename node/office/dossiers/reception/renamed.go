package reception

import "strings"

// placeOf returns a commune's name without "Xã" or "Phường", as it is written in a document's dateline.
func placeOf(commune string) string {
	for _, kind := range []string{"Xã ", "xã ", "Phường ", "phường "} {
		if place, cut := strings.CutPrefix(commune, kind); cut {
			return strings.TrimSpace(place)
		}
	}
	return strings.TrimSpace(commune)
}

// followRenaming replaces a former name of the commune in what the office has typed for its letterhead.
func (d *Desk) followRenaming(office map[string]string) {
	names := d.Pack().Successors
	for _, former := range names.FormerNames {
		if strings.EqualFold(office["place"], placeOf(former)) {
			office["place"] = placeOf(names.OfficeName)
		}
		office["name"] = replaceEnding(office["name"], former, names.OfficeName)
	}
}

// replaceEnding replaces the name that a text ends with, and keeps to capitals if the text is written in them.
func replaceEnding(text, former, name string) string {
	letters := []rune(text)
	start := len(letters) - len([]rune(former))
	if start < 0 || !strings.EqualFold(string(letters[start:]), former) {
		return text
	}
	if text == strings.ToUpper(text) {
		name = strings.ToUpper(name)
	}
	return string(letters[:start]) + name
}
