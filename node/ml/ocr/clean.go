package ocr

import (
	"image"
	"image/color"
	"math"
)

// ink turns a picture into grey as a red filter would: a red seal becomes as light as the
// paper, while black and blue writing under it stays dark.
func ink(picture image.Image) *image.Gray {
	b := picture.Bounds()
	out := image.NewGray(image.Rect(0, 0, b.Dx(), b.Dy()))
	red := func(x, y int) uint8 {
		r, g, _, alpha := picture.At(x, y).RGBA()
		return unsealed(uint8((r+0xffff-alpha)>>8), uint8((g+0xffff-alpha)>>8)) // on white
	}
	if photo, is := picture.(*image.YCbCr); is { // without an allocation for each pixel
		red = func(x, y int) uint8 {
			c := photo.YCbCrAt(x, y)
			r, g, _ := color.YCbCrToRGB(c.Y, c.Cb, c.Cr)
			return unsealed(r, g)
		}
	}
	for y := range b.Dy() {
		for x := range b.Dx() {
			out.Pix[y*out.Stride+x] = red(b.Min.X+x, b.Min.Y+y)
		}
	}
	return out
}

// unsealed is a pixel's red, and a little more where it is reddish: a seal's ink swallows some red too.
func unsealed(r, g uint8) uint8 { return uint8(min(255, int(r)+max(0, int(r)-int(g))/3)) }

// whiten makes grey paper and shadows white, and the darkest ink black.
func whiten(g *image.Gray) {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	side := max(w, h, 640) / 40
	paper := paperOf(g, side)
	var counts [256]int
	for y := range h {
		for x := range w {
			light := sample(paper, (float64(x)+0.5)/float64(side)-0.5, (float64(y)+0.5)/float64(side)-0.5)
			p := &g.Pix[y*g.Stride+x]
			*p = uint8(min(255, 255*float64(*p)/max(light, 1)))
			counts[*p]++
		}
	}
	const white = 225 // lighter marks are noise, or what is left of a seal
	black := min(level(&counts, w*h/500), white-60)
	for i, p := range g.Pix {
		g.Pix[i] = uint8(max(0, min(255, 255*(int(p)-black)/(white-black))))
	}
}

// paperOf estimates the paper's brightness in each square tile of the given side.
func paperOf(g *image.Gray, side int) *image.Gray {
	paper := image.NewGray(image.Rect(0, 0, (g.Rect.Dx()+side-1)/side, (g.Rect.Dy()+side-1)/side))
	for i := range paper.Pix {
		x, y := i%paper.Stride*side, i/paper.Stride*side
		square := image.Rect(x, y, x+side, y+side).Intersect(g.Rect)
		var counts [256]int
		for y := square.Min.Y; y < square.Max.Y; y++ {
			for _, p := range g.Pix[y*g.Stride:][square.Min.X:square.Max.X] {
				counts[p]++
			}
		}
		paper.Pix[i] = uint8(level(&counts, square.Dx()*square.Dy()*4/5))
	}
	return paper
}

// level is the grey below which so many pixels lie.
func level(counts *[256]int, pixels int) (grey int) {
	for ; grey < 255 && counts[grey] <= pixels; grey++ {
		pixels -= counts[grey]
	}
	return grey
}

// sample interpolates between four pixels; beyond the edge it repeats the edge.
func sample(g *image.Gray, x, y float64) float64 {
	x, y = max(0, min(x, float64(g.Rect.Dx()-1))), max(0, min(y, float64(g.Rect.Dy()-1)))
	left, top := int(x), int(y)
	right, bottom := min(left+1, g.Rect.Dx()-1), min(top+1, g.Rect.Dy()-1)
	across := func(row []uint8) float64 {
		return float64(row[left]) + (x-float64(left))*(float64(row[right])-float64(row[left]))
	}
	above := across(g.Pix[top*g.Stride:])
	return above + (y-float64(top))*(across(g.Pix[bottom*g.Stride:])-above)
}

// slant returns the angle of the lines of text, in radians: that at which the ink gathers most
// sharply in rows. It looks within 15 degrees of level, and of upright for a page on its side.
func slant(g *image.Gray) (best float64) {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	step := max(1, max(w, h)/700)
	var dots [][2]float32
	for y := 0; y < h-step; y += step {
		for x := 0; x < w-step; x += step {
			if at := y*g.Stride + x; g.Pix[at] < 128 && (g.Pix[at+step] >= 128 || g.Pix[at+step*g.Stride] >= 128) { // edges, so that a photograph doesn't count
				dots = append(dots, [2]float32{float32(x / step), float32(y / step)})
			}
		}
	}
	reach, sharpest := (w+h)/step+1, 0.0
	rows := make([]float64, 2*reach+1)
	for _, around := range []float64{0, 90} {
		for degrees := around - 15; degrees <= around+15; degrees += 0.25 {
			sin, cos := math.Sincos(degrees * math.Pi / 180)
			clear(rows)
			for _, d := range dots {
				rows[int(float64(reach)+0.5+float64(d[1])*cos-float64(d[0])*sin)]++
			}
			var sharpness float64
			for i := range len(rows) - 2 {
				sharpness += (rows[i+2] - rows[i]) * (rows[i+2] - rows[i])
			}
			if sharpness > sharpest {
				best, sharpest = degrees*math.Pi/180, sharpness
			}
		}
	}
	return best
}

// turned returns a picture in which lines of that angle are level, scaled by a factor.
func turned(g *image.Gray, angle, scale float64) *image.Gray {
	w, h := float64(g.Rect.Dx()), float64(g.Rect.Dy())
	sin, cos := math.Sincos(angle)
	width, height := scale*(w*math.Abs(cos)+h*math.Abs(sin)), scale*(w*math.Abs(sin)+h*math.Abs(cos))
	out := image.NewGray(image.Rect(0, 0, max(1, int(width)), max(1, int(height))))
	for i := range out.Pix {
		dx, dy := (float64(i%out.Stride)+0.5-width/2)/scale, (float64(i/out.Stride)+0.5-height/2)/scale
		x, y := w/2+dx*cos-dy*sin, h/2+dx*sin+dy*cos
		if out.Pix[i] = 255; x >= 0 && y >= 0 && x < w && y < h {
			out.Pix[i] = uint8(sample(g, x-0.5, y-0.5))
		}
	}
	return out
}
