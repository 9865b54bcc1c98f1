# A switch for each task of the on-device AI (package ml). One that was never set is on.

collections:
  - id: suggestions
    label: {vi: Gợi ý của máy, en: Suggestions}
    place: settings
    single: true
    title: GhiChu
    columns: [ThuTuc, ThemDau, PhanAnh, DocGiay, NguyCoTre, HoiBangLoi]
    sort: {field: ThuTuc}
    fields:
      - {id: 1, name: ThuTuc, type: bool, sortable: true, label: {vi: Thủ tục theo lời người dân, en: "The procedure from a citizen's words"},
         needs: dossiers,
         hint: {vi: "Gõ như người dân nói, ví dụ “con tôi mới sinh”. Học từ các câu hỏi mẫu do AI soạn", en: "Type what the citizen says. Learned from sample questions written by AI"}}
      - {id: 2, name: ThemDau, type: bool, label: {vi: Thêm dấu, en: Accents},
         hint: {vi: "Bấm F2 trong ô đang gõ, hoặc chọn cho một cột khi nhập tệp. Học từ văn bản pháp luật, câu mẫu do AI soạn và bài của các tác giả Wikipedia tiếng Việt (CC BY-SA 3.0)", en: "Press F2 while typing, or choose it for a column at import. Learned from laws, sample sentences written by AI and articles by the authors of the Vietnamese Wikipedia (CC BY-SA 3.0)"}}
      - {id: 3, name: PhanAnh, type: bool, label: {vi: Phân loại phản ánh, en: Sorting petitions},
         needs: petitions,
         hint: {vi: "Lĩnh vực, nơi xử lý, có khẩn không, ai đã báo rồi. Học từ các phản ánh mẫu do AI soạn", en: "Topic, who handles it, urgency, earlier reports. Learned from sample petitions written by AI"}}
      - {id: 4, name: DocGiay, type: bool, label: {vi: Đọc giấy tờ vào biểu mẫu, en: From paper to form},
         hint: {vi: "Từ chữ dán vào, bản quét hoặc ảnh chụp", en: "From pasted text, a scan or a photo"}}
      - {id: 5, name: NguyCoTre, type: bool, label: {vi: Báo trước nguy cơ trễ hạn, en: Warning of delays},
         hint: {vi: "Học từ các việc đã xong của chính cơ quan", en: "Learned from the office's own finished work"}}
      - {id: 6, name: HoiBangLoi, type: bool, label: {vi: Hỏi bằng lời, en: Asking in words},
         hint: {vi: "Ví dụ “việc quá hạn tháng này” trong ô tìm", en: "A question in the search bar opens its list or figure"}}
      - {id: 7, name: GhiChu, type: text, max: 300, label: {vi: Ghi chú, en: Note}}
    sections:
      - label: {vi: Gợi ý của máy, en: Suggestions}
        fields: [ThuTuc, ThemDau, PhanAnh, DocGiay, NguyCoTre, HoiBangLoi, GhiChu]
