# Officers' monthly scores under Decree 335/2025/NĐ-CP. Package node/office/scores reads and writes these
# collections. NoiDung is always compressed JSON in Base64, cut into pieces.

code_lists:
  SanPhamCongViec: {label: {vi: Sản phẩm theo danh mục, en: Products of the catalogue}, open: true,
    records: score_products, ends: NgayThoi}

  TieuChiChung:
    label: {vi: Tiêu chí chung, en: General criteria}
    source: Nghị định 335/2025/NĐ-CP, phụ lục II, mẫu số 01
    confidence: V
    items:
      - {code: I.1, label: {vi: "Phẩm chất chính trị, phẩm chất đạo đức, văn hóa thực thi công vụ",
          en: "Political and moral qualities, and conduct in office"}}
      - {code: I.2, label: {vi: "Ý thức kỷ luật, kỷ cương trong thực thi công vụ", en: Discipline in office}}
      - {code: II.1, label: {vi: "Năng lực chuyên môn, nghiệp vụ theo yêu cầu của vị trí việc làm",
          en: The skills that the post requires}}
      - {code: II.2, label: {vi: "Khả năng đáp ứng yêu cầu thực thi nhiệm vụ được giao thường xuyên, đột xuất",
          en: Ability to meet regular and unplanned tasks}}
      - {code: II.3, label: {vi: Tinh thần trách nhiệm trong thực thi công vụ, en: Sense of responsibility}}
      - {code: II.4, label: {vi: "Thái độ phục vụ người dân, doanh nghiệp và khả năng phối hợp với đồng nghiệp",
          en: "Service to citizens and businesses, and work with colleagues"}}
      - {code: III.1, label: {vi: "Có sản phẩm, giải pháp đột phá, sáng tạo đem lại giá trị, hiệu quả thiết thực, tác
            động tích cực đến kết quả thực hiện nhiệm vụ của cơ quan, tổ chức, đơn vị",
          en: New products or solutions that improve the office's results}}
      - {code: III.2, label: {vi: "Sẵn sàng tham gia thực hiện nhiệm vụ chính trị đặc biệt quan trọng, nhiệm vụ có tính
            chất đột xuất, phức tạp hoặc trong điều kiện khó khăn",
          en: "Readiness for important, unplanned or difficult tasks"}}
      - {code: III.3, label: {vi: "Có tinh thần chịu trách nhiệm trước kết quả công việc; chủ động nhận trách nhiệm khi
            có sai sót và có biện pháp khắc phục rõ ràng, cụ thể",
          en: "Answering for results, and putting mistakes right"}}
      - {code: III.4, label: {vi: "Chủ động đưa ra quyết định trong phạm vi thẩm quyền, không né tránh; có tinh thần
            tiên phong trong thực hiện những nhiệm vụ mới",
          en: "Deciding within one's powers, and leading in new tasks"}}

  XepLoai:
    label: {vi: Mức xếp loại, en: Grades}
    source: Nghị định 335/2025/NĐ-CP, điều 20
    confidence: V
    items:
      - {code: excellent, label: {vi: Hoàn thành xuất sắc nhiệm vụ, en: Excellent}}
      - {code: good, label: {vi: Hoàn thành tốt nhiệm vụ, en: Good}}
      - {code: complete, label: {vi: Hoàn thành nhiệm vụ, en: Complete}}
      - {code: failed, label: {vi: Không hoàn thành nhiệm vụ, en: Failed}}

  BuocDanhGia:
    label: {vi: Bước đánh giá, en: Steps of a score sheet}
    source: Các bước của chương trình, dựa theo Nghị định 335/2025/NĐ-CP, điều 17, 18 và 22
    confidence: S
    items:
      - {code: state, label: {vi: Tự khai việc, en: Stated work}}
      - {code: retract, label: {vi: Bỏ việc tự khai, en: Removed a statement}}
      - {code: submit, label: {vi: Gửi phiếu, en: Submitted}}
      - {code: mark, label: {vi: Nhận xét một việc, en: Marked a piece of work}}
      - {code: split, label: {vi: Chia phần việc, en: Split a piece of work}}
      - {code: confirm, label: {vi: Xác nhận, en: Confirmed}}
      - {code: withdraw, label: {vi: Mở lại khi chưa xác nhận, en: Reopened before its confirmation}}
      - {code: reopen, label: {vi: Mở lại, en: Reopened}}
      - {code: object, label: {vi: Kiến nghị, en: Objected}}

collections:
  # A sheet is the sequence of its steps. A step is never changed, so machines that were apart have nothing to settle.
  # Only leaders see the records. An officer and her present heads read them through the sheet.
  - id: score_steps
    label: {vi: Phiếu đánh giá công chức, en: Score sheets}
    kept_by: scores
    title: Buoc
    columns: [Ky, CanBo, Buoc]
    sort: {field: Ky, desc: true}
    secret: {flag: HanChe, always: true, roles: [lanh-dao]}
    fields:
      - {id: 1, name: Ky, label: {vi: Kỳ, en: Period}, type: integer, filter: true, sortable: true,
         hint: {vi: "202611 là tháng 11, 202600 là cả năm 2026", en: "202611 is November, and 202600 the year 2026"}}
      - {id: 2, name: CanBo, label: {vi: Công chức, en: Officer}, type: code, list: CanBo}
      - {id: 4, name: ThuTu, label: {vi: Thứ tự, en: Position}, type: integer}
      - {id: 5, name: Buoc, label: {vi: Bước, en: Step}, type: code, list: BuocDanhGia}
      - {id: 6, name: XepLoai, label: {vi: Xếp loại, en: Grade}, type: code, list: XepLoai}
      - {id: 7, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
      - {id: 8, name: HanChe, label: {vi: Hạn chế người xem, en: Restricted}, type: bool, policy: max}
      # A set is never encrypted, and every machine has to know a sheet's status.
      - {id: 9, name: KetThuc, label: {vi: Các bước được mở lại, en: The steps that it ends}, type: list, kind: set}
    sections:
      - {label: {vi: Bước, en: Step}, fields: [Ky, CanBo, ThuTu, Buoc, XepLoai, NoiDung, HanChe, KetThuc]}

  - id: score_rules
    label: {vi: Công thức chấm điểm công chức, en: The formula of officers' scores}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay]}]
    columns: [TuNgay, TruMoiLan, CanCu]
    sort: {field: TuNgay, desc: true}
    source: Nghị định 335/2025/NĐ-CP, điều 14 đến 17, điều 20 và mẫu số 01
    confidence: V
    defaults:
      - {TuNgay: "2026-01-01", DiemChung: "5 5 2.5 2.5 2.5 2.5 2.5 2.5 2.5 2.5", TruMoiLan: 25, MucThap: 50,
         DiemDat: 50, CanCu: Nghị định 335/2025/NĐ-CP}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, sortable: true}
      - {id: 2, name: DiemChung, type: text, required: true,
         label: {vi: Điểm tối đa của mười tiêu chí chung, en: Maximum points of the ten general criteria},
         hint: {vi: Phần còn lại của 100 điểm là điểm kết quả, en: The rest of 100 points is for results}}
      - {id: 3, name: TruMoiLan, type: integer, required: true,
         label: {vi: Mỗi lần chậm hoặc sai sót lớn trừ (%), en: Each delay or major error takes (%)}}
      - {id: 4, name: MucThap, type: integer, required: true,
         label: {vi: Tiêu chí lãnh đạo chưa đạt được tính (%), en: A head's term that isn't met counts (%)}}
      - {id: 5, name: DiemDat, type: integer, required: true,
         label: {vi: Hoàn thành nhiệm vụ từ (điểm), en: Lowest score that doesn't fail}}
      - {id: 6, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true}
    sections:
      - {label: {vi: Công thức, en: Formula}, fields: [TuNgay, DiemChung, TruMoiLan, MucThap, DiemDat, CanCu]}
    checks:
      - {id: general, each: [DiemChung], matches: '([0-9]([.][0-9])? ){9}[0-9]([.][0-9])?', severity: refuse,
         message: {vi: "cần mười số dưới 10, như 5 5 2.5 …", en: "should be ten numbers below 10, such as 5 5 2.5 …"}}
      - {id: percent, each: [TruMoiLan, MucThap, DiemDat], matches: '[0-9]{1,2}|100', severity: refuse,
         message: {vi: cần một số từ 0 đến 100, en: should be from 0 to 100}}

  - id: score_catalogues
    label: {vi: Danh mục sản phẩm của xã, en: The office's catalogues of products}
    place: settings
    kept_by: scores
    title: CanCu
    columns: [TuNgay, CanCu]
    sort: {field: TuNgay, desc: true}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, sortable: true}
      - {id: 2, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
    sections:
      - {label: {vi: Danh mục, en: Catalogue}, fields: [TuNgay, CanCu, NoiDung]}

  - id: province_catalogues
    label: {vi: Danh mục sản phẩm của tỉnh, en: The province's catalogues of products}
    place: settings
    kept_by: scores
    from: province
    title: CanCu
    columns: [TuNgay, CanCu]
    sort: {field: TuNgay, desc: true}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, sortable: true}
      - {id: 2, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Content}, type: list, max: 8000}
    sections:
      - {label: {vi: Danh mục, en: Catalogue}, fields: [TuNgay, CanCu, NoiDung]}

  # The names of the newest catalogue, from which a task's product is chosen.
  - id: score_products
    label: {vi: Sản phẩm theo danh mục, en: Products of the catalogue}
    place: settings
    kept_by: scores
    title: Ten
    code: Ma
    columns: [Ten]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ma, label: {vi: Mã, en: Code}, type: text, max: 64}
      - {id: 2, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 400, sortable: true}
      - {id: 3, name: NgayThoi, label: {vi: Thôi dùng từ ngày, en: Not used from}, type: date}
    sections:
      - {label: {vi: Sản phẩm, en: Product}, fields: [Ma, Ten, NgayThoi]}

  # What an administrator has confirmed: the product of each kind of work, and how each officer is scored.
  - id: score_choices
    label: {vi: Cách chấm điểm của xã, en: The office's choices for scoring}
    place: settings
    kept_by: scores
    title: Ve
    columns: [Ve, Chon]
    sort: {field: Ve}
    fields:
      - {id: 1, name: Ve, label: {vi: Về, en: About}, type: text, sortable: true}
      - {id: 2, name: Chon, label: {vi: Đã chọn, en: Choice}, type: text, max: 64}
      - {id: 3, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date}
    sections:
      - {label: {vi: Lựa chọn, en: Choice}, fields: [Ve, Chon, TuNgay]}

  # The parts of long or shared work. They concern several sheets, so they aren't steps of one.
  - id: score_parts
    label: {vi: Phần việc đã chia, en: Parts of split work}
    place: settings
    kept_by: scores
    title: Viec
    columns: [Viec, Ky, CanBo, PhanTram]
    sort: {field: Ky, desc: true}
    fields:
      - {id: 1, name: Viec, label: {vi: Việc, en: Work}, type: text}
      - {id: 2, name: Ky, label: {vi: Kỳ, en: Period}, type: integer, sortable: true}
      - {id: 3, name: CanBo, label: {vi: Công chức, en: Officer}, type: code, list: CanBo}
      - {id: 4, name: PhanTram, label: {vi: Phần trăm, en: Percent}, type: integer}
    sections:
      - {label: {vi: Phần việc, en: Part}, fields: [Viec, Ky, CanBo, PhanTram]}
