void main() {
    paint(corner(), turned(turn, normal.xyz), material_of(look), look.y);
}
