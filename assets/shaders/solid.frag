void main() {
    pixel = fogged(matte());
}
