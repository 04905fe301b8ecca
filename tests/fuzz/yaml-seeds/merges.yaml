a: &a {x: .5ms, y: &list [+5, 5., "z"]}
b: &b
  x: *list
  <<: *a
  "<<": &a 1
c: {<<: [*b, &c {z: ~}], *a : *c}
