package s3

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// The request and its signature are the example "GET Object" of Amazon's reference for Signature Version 4. It is only
// signed, not sent.
func TestSignatureMatchesThePublishedExample(t *testing.T) {
	client := Client{
		Bucket: Bucket{
			Region: "us-east-1", AccessKey: "example", SecretKey: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
		},
		Now: func() time.Time { return time.Date(2013, 5, 24, 0, 0, 0, 0, time.UTC) },
	}
	request := httptest.NewRequest(http.MethodGet, "https://examplebucket.s3.amazonaws.com/test.txt", nil)
	request.Header.Set("Range", "bytes=0-9")
	client.sign(request, nil)
	const want = "Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"
	if got := request.Header.Get("Authorization"); !strings.HasSuffix(got, want) {
		t.Errorf("Authorization = %s, want it to end in %s", got, want)
	}
}

func TestRefusalsNameTheirCause(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/scans/denied":
			w.WriteHeader(http.StatusForbidden)
			io.WriteString(w, "<Error><Code>AccessDenied</Code></Error>")
		case "/scans/moved":
			http.Redirect(w, r, "/scans/denied", http.StatusTemporaryRedirect)
		default:
			http.NotFound(w, r)
		}
	}))
	defer server.Close()
	client := Client{Bucket: Bucket{Endpoint: server.URL + "/", Name: "scans"}, HTTP: NewHTTPClient(), Now: time.Now}
	defer client.HTTP.CloseIdleConnections()

	for key, want := range map[string]string{"denied": "403 AccessDenied", "moved": "307", "absent": "404"} {
		err := client.Put(t.Context(), key, []byte("content"))
		if err == nil || !strings.HasSuffix(err.Error(), want) || errors.Is(err, ErrNotFound) != (key == "absent") {
			t.Errorf("%s: %v, want %s", key, err, want)
		}
	}
}

func TestClientSpeaksHTTP2(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	// Clone makes the transport settle its protocols, before the test adds its server's certificate.
	transport := NewHTTPClient().Transport.(*http.Transport)
	if transport.Clone().TLSClientConfig == nil {
		t.Fatal("the client doesn't offer HTTP/2")
	}
	transport.TLSClientConfig.RootCAs = server.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs
	response, err := (&http.Client{Transport: transport}).Get(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.ProtoMajor != 2 {
		t.Errorf("the client spoke %s", response.Proto)
	}
}

func TestARequestIsSignedAgainWithTheStoresTime(t *testing.T) {
	right := time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Date", right.Format(http.TimeFormat))
		if r.Header.Get("X-Amz-Date") != "20261102T080000Z" {
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	defer server.Close()
	held := func() time.Time { return right.AddDate(0, 0, -30) }
	client := Client{Bucket: Bucket{Endpoint: server.URL, Name: "scans"}, HTTP: NewHTTPClient(), Now: held}
	defer client.HTTP.CloseIdleConnections()
	if err := client.Put(t.Context(), "key", []byte("content")); err != nil {
		t.Error(err)
	}
}
