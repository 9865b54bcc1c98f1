//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
	"github.com/vungxa/vungxa/node/testkit"
)

// dossierPapers returns the files of a digitised dossier by their names: a photo of the size to which the page shrinks
// one (about 450 KB), a scan at 200 dpi, and a signed result at 150 dpi.
func dossierPapers(random *rand.Rand) map[string][]byte {
	file := testkit.Must(os.ReadFile(filepath.Join(repositoryRoot, "node/ml/ocr/testdata/form.jpg")))
	form := testkit.Must(jpeg.Decode(bytes.NewReader(file)))
	signer := pdftest.Root("Mẫu").Person("Nông Văn Mẫu")
	return map[string][]byte{
		"photo.jpg":  capture{width: 2048, height: 2730, shadow: 0.3, noise: 2.35}.jpeg(form, random),
		"scan.pdf":   capture{width: 1654, height: 2338, noise: 3}.pdf(form, random),
		"signed.pdf": signer.Sign(capture{width: 1240, height: 1753, noise: 2}.pdf(form, random)),
	}
}

// capture is how a camera or a scanner sees an A4 page.
type capture struct {
	width, height int
	shadow        float64 // the share of the light that the darkest corner lacks
	noise         float64 // the sensor's standard deviation, of 255
}

func (c capture) jpeg(paper image.Image, random *rand.Rand) []byte {
	width, height := c.width, c.height
	picture, from := image.NewRGBA(image.Rect(0, 0, width, height)), paper.Bounds().Size()
	for y := range height {
		for x := range width {
			r, g, b, _ := paper.At(x*from.X/width, y*from.Y/height).RGBA()
			light, grain := 0.95-c.shadow*float64(x+y)/float64(width+height), c.noise*random.NormFloat64()
			seen := func(value uint32) uint8 { return uint8(min(max(float64(value>>8)*light+grain, 0), 255)) }
			picture.SetRGBA(x, y, color.RGBA{seen(r), seen(g), seen(b), 255})
		}
	}
	var out bytes.Buffer
	return testkit.Must(&out, jpeg.Encode(&out, picture, nil)).Bytes()
}

func (c capture) pdf(paper image.Image, random *rand.Rand) []byte {
	width, height := c.width, c.height
	picture := fmt.Sprintf("/Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode",
		width, height)
	return pdftest.Append(pdftest.Unsigned(), pdftest.Objects{
		2: "<</Type/Pages/Kids[3 0 R]/Count 1/Resources<</XObject<</Scan 5 0 R>>>>>>",
		4: pdftest.Stream("", "595 0 0 842 0 0 cm /Scan Do"),
		5: pdftest.Stream(picture, string(c.jpeg(paper, random))),
	}, "")
}
