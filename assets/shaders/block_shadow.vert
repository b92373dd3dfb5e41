void main() {
    gl_Position = eye.light_from_world * vec4(corner(), 1.0);
}
