void main() {
    paint(corner(), turned(turn, normal.xyz), material_of(look), look.y, dim_share(at + vec3(0.0, 0.5 * size.y, 0.0)));
}
