package datadir

import "strings"

// ProxyHost returns Proxy as a browser writes it in the Host header, even if it was typed as a whole address.
func (c *Config) ProxyHost() string {
	host := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(c.Proxy)), "https://")
	return strings.TrimSuffix(strings.TrimSuffix(host, "/"), ":443")
}

// PublicURL returns the address at which a proxy serves the page, or "" if none does.
func (c *Config) PublicURL() string {
	if c.ProxyHost() == "" {
		return ""
	}
	return "https://" + c.ProxyHost() + "/"
}
