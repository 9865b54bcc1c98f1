package datadir

import "testing"

func TestPublicURL(t *testing.T) {
	for proxy, want := range map[string]string{
		"":                                "",
		"vungxa.example.org:8443":         "https://vungxa.example.org:8443/",
		"https://VungXa.example.org:443/": "https://vungxa.example.org/",
	} {
		if got := (&Config{Proxy: proxy}).PublicURL(); got != want {
			t.Errorf("%q gives %q, want %q", proxy, got, want)
		}
	}
}
